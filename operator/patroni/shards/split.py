"""What the first split does in the database `app`, which goes on serving the other shards and the unsharded tables."""
import contextlib
import json
import time
from collections.abc import Iterator
from typing import Any

from psycopg2 import errors

import sql
from mover import Problem
from shards import APPLICATION, check, number_of, records, tables
from shards.clusters import Cluster
from shards.tables import Table

SCHEMA = "scalableapp"
REFUSE = f"""
    CREATE SCHEMA IF NOT EXISTS {SCHEMA};
    CREATE OR REPLACE FUNCTION {SCHEMA}.refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        RAISE object_not_in_prerequisite_state USING MESSAGE = 'this row of ' || TG_TABLE_NAME || ' belongs to a shard that has moved',
                                                     HINT = 'Connect with DATABASE_SHARD_URL.';
    END $$"""
# Writers queue behind a statement that waits for its lock. Autovacuum gives way after deadlock_timeout.
SHORT_WAITS = "SET lock_timeout = '500ms'; SET deadlock_timeout = '100ms'"


def alter(cursor: Any, table: str, command: str, attempts: int = 3) -> None:
    cursor.execute(SHORT_WAITS)
    try:
        for attempt in range(attempts):
            time.sleep(attempt)
            with contextlib.suppress(errors.LockNotAvailable, errors.DeadlockDetected):
                cursor.execute(command)
                return
    finally:
        cursor.execute("SET lock_timeout = '10s'")
    raise Problem(f"a long transaction holds a lock on {table}: the move goes on when it has ended")


def requested(first: Cluster) -> dict[str, Any] | None:
    """The tables that `shards split` was run for."""
    found: dict[str, Any] | None = first.value("SELECT split FROM public.scalableapp_sharding")
    return found


def departed(first: Cluster) -> set[int]:
    return {number for record in first.read()[1]
            if record.epoch == 0 and record.state != records.UNSPLIT and (number := number_of(record.name)) is not None}


class Split:
    def __init__(self, first: Cluster, cursor: Any) -> None:
        self._first, self._cursor = first, cursor
        self._count: int = first.read()[0]["logicalShards"]
        self._wanted = requested(first) or {"sharded": [], "copied": []}

    @property
    def sharded(self) -> list[Table]:
        return [table for table in tables.sharded(self._cursor, self._wanted["sharded"]) if table.key_type]

    def filters(self, shard: int) -> dict[str, str]:
        """The condition for the shard's rows, by quoted table."""
        return {leaf: f"{table.shard_of(self._count)} = {shard}" for table in self.sharded for leaf in table.leaves.values()}

    def copied(self) -> dict[int, str]:
        return {oid: leaf for table in tables.copied(self._cursor, self._wanted) for oid, leaf in table.leaves.items()}

    def bytes_per_shard(self) -> int:
        return tables.bytes_per_shard(self._cursor, self.sharded, self._count) + tables.total_bytes(self._cursor, self.copied())

    def follow_spec(self, wanted: dict[str, Any]) -> None:
        """A migration may add a table in the middle of the split. Any other change would leave rows behind."""
        if found := check.objections(self._cursor, wanted, self._count, reads_rows=False):
            raise Problem(found[0])
        if wanted == self._wanted:
            return
        if gone := sorted(departed(self._first)):
            for one in self._wanted["sharded"]:
                if one not in wanted["sharded"] and tables.find(self._cursor, one["name"]):
                    raise Problem(f"shards have already taken their rows of {one['name']}: put it back into `sharding.tables`, with "
                                  f"the key {one['key']}")
            for table in tables.sharded(self._cursor, [one for one in wanted["sharded"] if one not in self._wanted["sharded"]]):
                if sql.rows(self._cursor, f"SELECT FROM {table.quoted} WHERE {table.shard_of(self._count)} = ANY('{array(gone)}') LIMIT 1"):
                    raise Problem(f"{table.name} has rows of shards that have already moved: remove it from `sharding.tables`")
        self._first.cursor.execute("UPDATE public.scalableapp_sharding SET split = %s", (json.dumps(wanted),))
        self._wanted = wanted

    def prepare_source(self) -> None:
        self._cursor.execute(REFUSE)
        for table in self.sharded:
            for oid, leaf in table.leaves.items():
                # The application's own updates would fail if the filter's column were not in the replica identity.
                if not sql.rows(self._cursor, "SELECT FROM pg_class c WHERE oid = %s AND (relreplident = 'f' OR EXISTS (SELECT FROM "
                                              "pg_index JOIN pg_attribute ON attrelid = indrelid AND attname = %s WHERE indrelid = c.oid "
                                              "AND attnum = ANY((indkey::int2[])[0:indnkeyatts - 1]) AND indimmediate AND CASE "
                                              "relreplident WHEN 'd' THEN indisprimary WHEN 'i' THEN indisreplident END))", oid, table.key):
                    alter(self._cursor, leaf, f"ALTER TABLE {leaf} REPLICA IDENTITY FULL")
            for sequence, column, is_bigint, increment in tables.sequences(self._cursor, table):
                if is_bigint and column != table.key and increment == 1:
                    alter(self._cursor, table.name, f"ALTER SEQUENCE {sequence} INCREMENT BY {self._count + 1}")
        self.fence(departed(self._first), attempts=3)

    def prepare_target(self, target: Any, shard: int) -> None:
        target.execute(f"DROP SCHEMA {SCHEMA} CASCADE")
        for table in self.sharded:
            target.execute(f"ALTER TABLE {table.quoted} ADD CONSTRAINT scalableapp_shard CHECK ({table.shard_of(self._count)} = {shard})")
            for leaf in table.leaves.values():
                if sql.rows(target, "SELECT FROM pg_index JOIN pg_class c ON c.oid = indrelid WHERE indrelid = %s::regclass AND "
                                    "indisprimary AND indimmediate AND relreplident = 'f'", leaf):
                    target.execute(f"ALTER TABLE {leaf} REPLICA IDENTITY DEFAULT")

    def separate_sequences(self, target: Any, shard: int) -> None:
        """After they were copied. `app` and each shard count in the same steps, each with a remainder of its own."""
        for table in self.sharded:
            for sequence, column, _, increment in tables.sequences(self._cursor, table):
                if column == table.key:  # exhausted, because a key made here would mostly belong to another shard
                    target.execute("SELECT setval(seqrelid, CASE WHEN seqincrement > 0 THEN seqmax ELSE seqmin END) FROM pg_sequence "
                                   "WHERE seqrelid = %s::regclass", (sequence,))
                elif increment == self._count + 1:
                    last = sql.rows(target, f"SELECT last_value FROM {sequence}")[0][0]
                    target.execute("SELECT setval(%s, %s)", (sequence, last + shard + 1))

    def fence(self, shards: set[int], attempts: int = 1) -> None:
        """Makes `app` refuse writes of these shards. Each trigger's lock waits for the table's open writes, so none commits later.
        One table at a time, or it could deadlock with the application."""
        for table in self.sharded:
            alter(self._cursor, table.name, ";".join(
                f"CREATE OR REPLACE TRIGGER scalableapp_{row} AFTER {events} ON {table.quoted} FOR EACH ROW "
                f"WHEN ({table.shard_of(self._count, row + '.')} = ANY('{array(sorted(shards))}')) EXECUTE FUNCTION {SCHEMA}.refuse()"
                for row, events in (("new", "INSERT OR UPDATE"), ("old", "UPDATE OR DELETE"))), attempts)

    def finish(self) -> None:
        """Empties the tables without a cascade or a trigger. The new trigger depends on no column, which migrations may change."""
        self._cursor.execute("SET session_replication_role = replica")
        if sharded := self.sharded:
            alter(self._cursor, "a sharded table in `app`", "TRUNCATE " + ", ".join(table.quoted for table in sharded) + "".join(
                f"; DROP TRIGGER IF EXISTS scalableapp_old ON {table.quoted}; CREATE OR REPLACE TRIGGER scalableapp_new AFTER INSERT ON "
                f"{table.quoted} FOR EACH ROW EXECUTE FUNCTION {SCHEMA}.refuse()" for table in sharded))


def array(numbers: list[int]) -> str:
    return "{" + ",".join(map(str, numbers)) + "}"


@contextlib.contextmanager
def opened(first: Cluster) -> Iterator[Split]:
    with first.connect(APPLICATION) as cursor:
        yield Split(first, cursor)
