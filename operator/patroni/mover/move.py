"""The steps of a move into a database on the local server. The caller records each step before it runs, and may repeat it."""
import contextlib
import dataclasses
import shutil
import time
from collections.abc import Callable
from typing import Any

import psycopg2
from psycopg2 import extras

import sql
from mover import Problem, catalog, schema, some, source

CATCH_UP_SECONDS = 30  # while the source is closed
MOST_LAG_BYTES = 64 << 20  # at which the source may be closed
USABLE_SHARE = 0.7  # of the free space; WAL needs the rest


def drop_subscription(target: Any, name: str) -> None:
    """Works without the source, and leaves its slot."""
    for command in ("ALTER SUBSCRIPTION {} DISABLE", "ALTER SUBSCRIPTION {} SET (slot_name = NONE)", "DROP SUBSCRIPTION {}"):
        sql.run(target, command, name)


def unsubscribe(name: str, database: str) -> None:
    with sql.superuser() as cursor:
        if not sql.rows(cursor, "SELECT FROM pg_subscription WHERE subname = %s", name):
            return
    with sql.superuser(database) as target:
        drop_subscription(target, name)


def discard_copy(name: str, database: str, owner: str) -> None:
    unsubscribe(name, database)
    with sql.superuser() as cursor:
        sql.run(cursor, "DROP DATABASE IF EXISTS {} WITH (FORCE)", database)
        sql.run(cursor, "CREATE DATABASE {} OWNER {}", database, owner)


@dataclasses.dataclass
class Progress:
    tables: int
    copied: int
    lag_bytes: int
    errors: int  # since the subscription was created
    runs: bool


def progress_of(cursor: Any, target: Any, name: str, fingerprint: str) -> Progress | None:
    """None: the copy can no longer follow, and has to begin again."""
    lag = source.lag_bytes(cursor, name)
    found = sql.rows(target, "SELECT oid FROM pg_subscription WHERE subname = %s", name)
    if lag is None or not found or catalog.fingerprint(cursor) != fingerprint:
        return None
    subscription = found[0][0]
    tables, copied = sql.rows(target, "SELECT count(*), count(*) FILTER (WHERE srsubstate = 'r') FROM pg_subscription_rel "
                                      "WHERE srsubid = %s", subscription)[0]
    errors = 0 if target.connection.server_version < 150000 else sql.rows(
        target, "SELECT apply_error_count + sync_error_count FROM pg_stat_subscription_stats WHERE subid = %s", subscription)[0][0]
    runs = sql.rows(target, "SELECT FROM pg_stat_subscription WHERE subid = %s AND relid IS NULL AND pid IS NOT NULL", subscription)
    return Progress(tables, copied, lag, errors, bool(runs))


def prepare_for_queries(cursor: Any, target: Any) -> None:
    filled = catalog.relations(cursor, "relkind = 'm' AND relispopulated")
    views = [view for view in catalog.relations(target, "relkind = 'm'") if view in filled]
    target.execute("ANALYZE")
    target.execute("SET search_path = public")  # for the functions that a view calls
    for view in views:
        sql.run(target, "REFRESH MATERIALIZED VIEW {}.{}", *view)
    target.execute("SET search_path = pg_catalog")


def copy_sequences(cursor: Any, target: Any) -> None:
    for name in catalog.relations(cursor, "relkind = 'S'"):
        sql.run(cursor, "SELECT last_value, is_called FROM {}.{}", *name)
        sql.rows(target, "SELECT setval((quote_ident(%s) || '.' || quote_ident(%s))::regclass, %s, %s)", *name, *cursor.fetchone())


@dataclasses.dataclass
class Move:
    source: source.Source
    name: str  # of the slot, the publication and the subscription
    database: str
    owner: str

    def check_empty(self) -> None:
        with sql.superuser(self.database) as target:
            if found := catalog.relations(target, "relkind IN ('r', 'p')"):
                raise Problem(f"the database already has {some(['.'.join(name) for name in found])}, and an import overwrites nothing: "
                              "drop the tables, or import under another name")

    def check(self) -> None:
        """Changes nothing on either side."""
        with self.source.connect() as cursor, sql.superuser() as target, self.source.connect_beside():
            if cursor.connection.server_version // 10000 > target.connection.server_version // 10000:
                raise Problem(f"the source has PostgreSQL {cursor.connection.server_version // 10000}: use an image of that or a "
                              "later version")
            level, standby, owns, size = sql.rows(cursor, "SELECT current_setting('wal_level'), pg_is_in_recovery(), pg_has_role(datdba, "
                                                          "'USAGE'), pg_database_size(oid) FROM pg_database "
                                                          "WHERE datname = current_database()")[0]
            if level != "logical" or standby:
                raise Problem("the source must be a primary with wal_level=logical (on Amazon RDS: rds.logical_replication=1)")
            if not owns:
                raise Problem("the login does not own the source database, which it has to close at the cutover: grant it the "
                              "owner's role")
            catalog.check_replicable(cursor)
            catalog.check_extensions(cursor, target)
            if size > shutil.disk_usage(sql.rows(target, "SHOW data_directory")[0][0]).free * USABLE_SHARE:
                raise Problem(f"the source has {size >> 20} MiB, which do not fit: raise `database.storage.sizeGiB`")
        try:
            psycopg2.connect(self.source.conninfo(), connection_factory=extras.LogicalReplicationConnection).close()
        except psycopg2.Error as error:
            raise Problem("the login may not replicate, so give it the REPLICATION attribute (on Amazon RDS: the role "
                          "rds_replication): " + source.first_line(error)) from None

    def start(self) -> str:
        """Returns the fingerprint of the schema that was copied."""
        with self.source.connect() as cursor:
            fingerprint, tables = catalog.fingerprint(cursor), catalog.relations(cursor, "relkind = 'r'")
            schema.copy(self.source.conninfo(), self.database, self.owner)
            source.publish(cursor, self.name, tables)
        with sql.superuser(self.database) as target:
            # The source forgets what is confirmed, so a standby that may take over must have it first.
            target.execute(f"CREATE SUBSCRIPTION {self.name} CONNECTION %s PUBLICATION {self.name} "
                           "WITH (create_slot = false, synchronous_commit = 'on')", (self.source.conninfo(),))
        return fingerprint

    def progress(self, fingerprint: str) -> Progress | None:
        with self.source.connect() as cursor, sql.superuser(self.database) as target:
            if sql.rows(target, "SELECT FROM pg_subscription WHERE subname = %s AND subconninfo <> %s", self.name, self.source.conninfo()):
                target.execute(f"ALTER SUBSCRIPTION {self.name} CONNECTION %s", (self.source.conninfo(),))
            return progress_of(cursor, target, self.name, fingerprint)

    def prepare_for_queries(self) -> None:
        with self.source.connect() as cursor, sql.superuser(self.database) as target:
            prepare_for_queries(cursor, target)

    def cut_over(self, fingerprint: str, commit: Callable[[], None]) -> None:
        """Closes the source, and calls `commit` once the copy has everything. If it raises before that, call reopen()."""
        with self.source.connect() as cursor:
            self.source.set_open(False)
            source.end_sessions(cursor)
            self._catch_up(cursor, self.source.set_open(False))
            if source.sessions(cursor) or catalog.fingerprint(cursor) != fingerprint:
                raise Problem("the source's schema or sessions changed during the cutover: try again")
            self._copy_sequences(cursor)
            commit()
            with contextlib.suppress(psycopg2.Error):  # nobody can connect to drop it later, and it harms nothing
                unsubscribe(self.name, self.database)
                sql.run(cursor, "DROP PUBLICATION IF EXISTS {}", self.name)

    def _catch_up(self, cursor: Any, position: str) -> None:
        deadline = time.monotonic() + CATCH_UP_SECONDS
        while source.lag_bytes(cursor, self.name, position) != 0:
            if time.monotonic() > deadline:
                raise Problem(f"the copy did not catch up within {CATCH_UP_SECONDS} s: try again when there are fewer writes")
            time.sleep(0.05)

    def _copy_sequences(self, cursor: Any) -> None:
        with sql.superuser(self.database) as target:
            copy_sequences(cursor, target)

    def reopen(self) -> None:
        self.source.set_open(True)

    def drop_slots(self) -> None:
        with self.source.connect_beside() as cursor, sql.superuser() as target:
            source.drop_slots(cursor, self.name, self.source.database, source.system_identifier(target))

    def clean_source(self) -> None:
        self.drop_slots()
        with self.source.connect() as cursor:
            sql.run(cursor, "DROP PUBLICATION IF EXISTS {}", self.name)
