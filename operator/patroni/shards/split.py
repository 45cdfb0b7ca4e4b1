"""The split moves the rows of the unsharded database `app` into shards. Meanwhile, `app` serves the rows that have not moved yet."""
import contextlib
import json
import time
from collections.abc import Iterator
from typing import Any

from .. import contract, sql
from ..mover import Problem, Unfit, catalog
from . import APPLICATION, check, empty, guards, identity, number_of, records, sequences, tables
from .clusters import Cluster
from .guards import SCHEMA
from .shared import protection
from .tables import Table

WRITERS_SECONDS = 1


def requested(first: Cluster) -> contract.Tables | None:
    """Returns the tables that `shards split` was run for, or None if no split was requested."""
    found = first.value("SELECT split FROM public.scalableapp_sharding")
    return None if found is None else contract.parse(contract.Tables, found)


def departed(first: Cluster) -> set[int]:
    return {number for record in first.read()[1]
            if record.epoch == 0 and record.state != records.UNSPLIT and (number := number_of(record.name)) is not None}


def adopt_schema(first: Cluster, cursor: Any) -> None:
    """Makes the application's role the owner of the schema with the split's functions. Older operators created it as a superuser."""
    if sql.rows(cursor, "SELECT FROM pg_namespace WHERE nspname = %s AND NOT pg_has_role(nspowner, 'USAGE')", SCHEMA):
        with first.connect_as_superuser(APPLICATION) as superuser:
            catalog.check_event_functions(superuser)
            superuser.execute(f"ALTER SCHEMA {SCHEMA} OWNER TO {APPLICATION}; ALTER FUNCTION {SCHEMA}.refuse OWNER TO {APPLICATION}")


def strip_copy(target: Any, wanted: contract.Tables) -> list[Table]:
    """Removes the helper triggers and indexes that a new shard got with the schema of the database `app`. Returns the sharded tables."""
    target.execute(f"SET client_min_messages = warning; DROP SCHEMA IF EXISTS {SCHEMA} CASCADE")
    sharded = tables.with_key(target, wanted.sharded)
    for table in sharded:
        identity.narrow(target, table)
    catalog.check_comparable(target, [oid for table in sharded for oid in table.leaves])
    return sharded


class Split:
    def __init__(self, first: Cluster, cursor: Any) -> None:
        self._first, self._cursor = first, cursor
        self._count: int = first.read()[0]["logicalShards"]
        self._wanted = requested(first) or contract.Tables((), ())

    @property
    def sharded(self) -> list[Table]:
        return tables.with_key(self._cursor, self._wanted.sharded)

    def filters(self, shard: int) -> dict[str, str]:
        """Returns the SQL condition that selects the shard's rows, for each quoted table name."""
        return {leaf: f"{table.shard_of(self._count)} = {shard}" for table in self.sharded for leaf in table.leaves.values()}

    def copied(self) -> dict[int, str]:
        return {oid: leaf for table in tables.copied(self._cursor, self._wanted) for oid, leaf in table.leaves.items()}

    def bytes_per_shard(self) -> int:
        return tables.bytes_per_shard(self._cursor, self.sharded, self._count) + tables.total_bytes(self._cursor, self.copied())

    def follow_spec(self, wanted: contract.Tables) -> None:
        """Adds to the split a table that was newly listed in `sharding.tables`. Raises Unfit for a change that would leave rows behind."""
        if found := check.objections(self._cursor, wanted, self._count, reads_rows=False):
            raise Unfit(found[0])
        if wanted == self._wanted:
            return
        if gone := sorted(departed(self._first)):
            for one in self._wanted.sharded:
                if one not in wanted.sharded and tables.find(self._cursor, one.name):
                    raise Unfit(f"shards have already taken their rows of {one.name}: put it back into `sharding.tables`, with "
                                f"the key {one.key}")
            for table in tables.sharded(self._cursor, [one for one in wanted.sharded if one not in self._wanted.sharded]):
                if sql.rows(self._cursor, f"SELECT FROM {table.quoted} WHERE {table.shard_of(self._count)} = ANY('{array(gone)}') LIMIT 1"):
                    raise Unfit(f"{table.name} has rows of shards that have already moved: remove it from `sharding.tables`")
        self._first.cursor.execute("UPDATE public.scalableapp_sharding SET split = %s", (json.dumps(contract.encode(wanted)),))
        self._wanted = wanted

    def prepare_source(self) -> None:
        for table in self.sharded:
            identity.widen(self._cursor, table)
        for sequence in sequences.of_tables(self._cursor, self.sharded).values():
            if sequence.is_interleaved(self._count) and sequence.step == 1:
                tables.alter(self._cursor, sequence.table, f"ALTER SEQUENCE {sequence.name} INCREMENT BY {self._count + 1}")
        self.fence(departed(self._first))
        empty.close_in_app(self._cursor, serves_shards=True)

    def prepare_target(self, target: Any, shard: int) -> None:
        for table in strip_copy(target, self._wanted):
            guards.add_key_check(target, table, shard, self._count)
        empty.close_in_shard(target, self._wanted)
        protection.protect(target, protection.shared(target, self._wanted))

    def separate_sequences(self, target: Any, shard: int) -> None:
        """Makes the new shard's sequences issue values that no other shard issues. Call it after the sequences were copied."""
        found = sequences.in_shard(target, tables.with_key(target, self._wanted.sharded)).values()
        if commands := [command for sequence in found if (command := sequences.after_split(sequence, shard, self._count))]:
            target.execute("; ".join(commands))

    def fence(self, shards: set[int]) -> None:
        """Makes the database `app` refuse writes to these shards' rows. Transactions that have already written to the table may go on (see
        await_writers). Once the triggers exist, a call only replaces the function `has_left` that they use, which needs no table lock."""
        adopt_schema(self._first, self._cursor)
        guards.define(self._cursor, "has_left(bigint)",
                      f"RETURNS boolean LANGUAGE sql STABLE AS $$SELECT $1 = ANY('{array(sorted(shards))}'::pg_catalog.int8[])$$")
        empty.define_in_app(self._cursor, serves_shards=len(shards) < self._count)
        for table in self.sharded:
            if len(sql.rows(self._cursor, "SELECT FROM pg_trigger t WHERE tgrelid = %s AND tgenabled <> 'D' AND "
                                          "pg_get_triggerdef(t.oid) LIKE '%%scalableapp.has_left(%%'", table.oid)) < 2:
                guards.define(self._cursor, "refuse()", guards.MOVED)
                tables.alter(self._cursor, table.name, ";".join(
                    f"CREATE OR REPLACE TRIGGER scalableapp_{row} AFTER {events} ON {table.quoted} FOR EACH ROW "
                    f"WHEN ({SCHEMA}.has_left({table.shard_of(self._count, row + '.')})) EXECUTE FUNCTION {SCHEMA}.refuse()"
                    for row, events in (("new", "INSERT OR UPDATE"), ("old", "UPDATE OR DELETE"))))

    def await_writers(self) -> None:
        """Waits for the transactions that wrote to a sharded table before `fence` was called. Locks do not show which shard's rows were
        written, so it waits for the writers of all shards."""
        def writers() -> dict[str, str]:
            return dict(sql.rows(self._cursor, "SELECT virtualtransaction, relation::regclass::text FROM pg_locks WHERE granted AND "
                                               "database = (SELECT oid FROM pg_database WHERE datname = current_database()) AND relation = "
                                               "ANY(%s::oid[]) AND mode = 'RowExclusiveLock'", oids))

        oids = [oid for table in self.sharded for oid in (table.oid, *table.leaves)]
        waited_for, deadline = writers(), time.monotonic() + WRITERS_SECONDS
        while waited_for := {one: table for one, table in writers().items() if one in waited_for}:
            if time.monotonic() > deadline:
                raise Problem(f"a long transaction writes to {min(waited_for.values())} in `app`: the move goes on when it has ended")
            time.sleep(0.01)

    def note_moved(self, shard: int, counts: dict[str, int]) -> None:
        """Records how many rows were copied to the shard from each table. Tables are identified by OID, so that a rename does no harm."""
        by_oid = {oid: counts.get(leaf, 0) for table in self.sharded for oid, leaf in table.leaves.items()}
        self._first.cursor.execute("INSERT INTO public.scalableapp_moved_rows VALUES (%s, %s) ON CONFLICT (shard) DO UPDATE SET "
                                   "counts = excluded.counts", (shard, json.dumps(by_oid)))

    def _check_all_moved(self) -> None:
        """Raises Unfit if the database `app` has more rows for a shard than note_moved() recorded as copied. That can happen if a partition
        was attached after the copy. Shards without recorded counts are skipped."""
        moved = dict(sql.rows(self._first.cursor, "SELECT shard, counts FROM public.scalableapp_moved_rows"))
        for table in self.sharded:
            for oid, leaf in table.leaves.items():
                for shard, rows in sql.rows(self._cursor, f"SELECT {table.shard_of(self._count)}, count(*) FROM ONLY {leaf} GROUP BY 1"):
                    if shard is None or (shard in moved and rows > moved[shard].get(str(oid), 0)):
                        raise Unfit(f"{leaf} in `app` has rows that no shard has taken, so the split does not empty it: copy those to "
                                    f"their shards, and run SET {empty.SETTING} = off; TRUNCATE {leaf} in `app`")

    def finish(self) -> None:
        """Ends the split by truncating the sharded tables in the database `app`. It uses no CASCADE, and fires no TRUNCATE triggers."""
        if not (sharded := self.sharded):
            return
        adopt_schema(self._first, self._cursor)
        self._check_all_moved()
        empty.close_in_app(self._cursor)
        triggers = sql.rows(self._cursor, "SELECT tgrelid::regclass::text, quote_ident(tgname), CASE tgenabled WHEN 'A' THEN 'ALWAYS' "
                                          "ELSE '' END FROM pg_trigger WHERE tgtype & 32 > 0 AND tgenabled IN ('O', 'A') AND "
                                          "coalesce(pg_partition_root(tgrelid), tgrelid) = ANY(%s::oid[])", [one.oid for one in sharded])
        tables.alter(self._cursor, "a sharded table in `app`", ";".join([
            *(f"ALTER TABLE {table} DISABLE TRIGGER {name}" for table, name, _ in triggers),
            "TRUNCATE " + ", ".join(table.quoted for table in sharded),
            *(f"ALTER TABLE {table} ENABLE {mode} TRIGGER {name}" for table, name, mode in triggers),
            *(f"DROP TRIGGER IF EXISTS scalableapp_old ON {table.quoted}; {guards.refuse_inserts(table)}" for table in sharded)]))
        for table in sharded:
            identity.narrow(self._cursor, table)


def array(numbers: list[int]) -> str:
    return "{" + ",".join(map(str, numbers)) + "}"


@contextlib.contextmanager
def opened(first: Cluster) -> Iterator[Split]:
    with first.connect(APPLICATION) as cursor:
        yield Split(first, cursor)
