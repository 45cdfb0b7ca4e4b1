"""One attempt to move a database, or a shard's rows of `app`, to a cluster. If it ends early for any reason, repair.py finishes or undoes
it from the records. A copy is never resumed, because a failover loses its slot."""
import contextlib
import dataclasses
import logging
import time
from collections.abc import Callable
from typing import Any

from psycopg2 import errors

import sql
from mover import Problem, catalog, move, schema, some, source
from shards import MOVE, clusters, copies, member, number_of, owner_of, poolers, records, split
from shards.clusters import Cluster, Clusters
from shards.records import Record

SLOT_SECONDS = 60
SWITCH_SECONDS = 3  # from the pause to the commit; the poolers wait longer
MOST_ERRORS = 5
LONGEST_RETRY_SECONDS = 30

logger = logging.getLogger(__name__)


class Interrupted(Exception):
    """The move is no longer wanted."""


@dataclasses.dataclass
class Supervisor:
    report: Callable[[str, str], None]  # takes the step and a problem; raises Interrupted before the switch
    find_poolers: Callable[[], list[str]]


def checksum(cursor: Any, table: str, condition: str) -> Any:
    return sql.rows(cursor, f'SELECT count(*), sum(hashtextextended(ROW(t.*)::text COLLATE "C", 0)) FROM ONLY {table} t WHERE {condition}')


def copy_settings(origin: Cluster, database: str, target: Cluster, name: str) -> None:
    """Those of the database and of its owner, such as search_path. In the catalog, because ALTER DATABASE would quote a list again."""
    found = sql.rows(origin.cursor, "SELECT setconfig FROM pg_db_role_setting LEFT JOIN pg_database d ON d.oid = setdatabase "
                                    "WHERE (datname = %s OR setdatabase = 0) AND setrole IN (0, quote_ident(%s)::regrole) "
                                    "ORDER BY setrole, setdatabase", database, owner_of(name))
    if settings := {setting.partition("=")[0]: setting for settings, in found for setting in settings}:
        target.cursor.execute("INSERT INTO pg_db_role_setting SELECT oid, 0, %s FROM pg_database WHERE datname = %s",
                              (list(settings.values()), name))


def await_standbys(cluster: Cluster, seconds: float) -> bool:
    """Reads through DATABASE_SHARD_RO_URL need the standbys to have replayed what the primary has."""
    position, deadline = cluster.value("SELECT pg_current_wal_flush_lsn()"), time.monotonic() + seconds
    while sql.rows(cluster.cursor, "SELECT FROM pg_stat_replication WHERE usename <> %s AND state = 'streaming' AND replay_lsn < %s",
                   clusters.USER, position):
        if time.monotonic() > deadline:
            return False
        time.sleep(0.01)
    return True


class Transfer:
    def __init__(self, everywhere: Clusters, record: Record, target: int, supervisor: Supervisor) -> None:
        self._first, self._origin, self._target = everywhere[0], everywhere[record.cluster], everywhere[target]
        self._record, self._supervisor = record, supervisor
        self._shard = number_of(record.name) or 0
        self._split: split.Split | None = None
        self._filters: dict[str, str] = {}  # the rows that move, by quoted table
        self._fingerprint = ""
        self.has_begun = False
        self.pause_seconds = 0.0

    def run(self, tables: dict[str, Any]) -> None:
        """tables: those of the spec."""
        record = self._record
        with self._origin.connect(record.database) as old:
            self._split = split.Split(self._origin, old) if record.is_in_app else None
            self._check(old, tables)
            self.has_begun = True
            self._supervisor.report("Preparing", "")
            copy = copies.create(self._target, record.name, record.epoch + 1, record.cluster)
            with self._target.connect(record.name) as new:
                self._subscribe(old, new)
                self._await_copy(old, new)
                move.prepare_for_queries(old, new)
                fenced = self._switch_when_possible(old, new, copy)
                copies.note_location(self._first, record.name, self._target.number)
                self._supervisor.report("Comparing", "")
                different = [table for table, rows in self._filters.items() if checksum(old, table, rows) != checksum(new, table, "true")]
        copies.end_replication(self._origin, record.database, self._target)
        if different:
            copies.retire(self._origin, fenced, records.KEPT, f"it differs from the new copy in {some(different)}")
        else:
            copies.retire(self._origin, fenced, records.COMPARED, self._target.flush())
            self._target.cursor.execute("SELECT pg_switch_wal() WHERE current_setting('archive_command') LIKE '%archive-push%'")

    def _check(self, old: Any, tables: dict[str, Any]) -> None:
        if self._origin.value("SHOW wal_level") != "logical":
            raise Problem(f"cluster {self._origin.number} has not restarted with wal_level=logical yet")
        if old.connection.server_version // 10000 != self._target.cursor.connection.server_version // 10000:
            raise Problem(f"clusters {self._origin.number} and {self._target.number} have different major versions of PostgreSQL")
        if self._split:
            self._split.follow_spec(tables)
        else:
            catalog.check_tables(old, [oid for oid, _ in catalog.tables(old)])
            catalog.check_large_objects(old)
        catalog.check_extensions(old, self._target.cursor)
        size = self._split.bytes_per_shard() if self._split else self._origin.value("SELECT pg_database_size(%s)", self._record.name)
        free = int(self._target.value("SELECT pg_read_file(current_setting('unix_socket_directories') || '/' || %s)", member.FREE_BYTES))
        if size > free * move.USABLE_SHARE:
            raise Problem(f"{self._record.name} has {size >> 20} MiB, which do not fit on cluster {self._target.number} with "
                          f"{free >> 20} MiB free: raise `database.storage.sizeGiB`")

    def _subscribe(self, old: Any, new: Any) -> None:
        record = self._record
        whole = self._split.copied() if self._split else dict(catalog.tables(old))
        for table in catalog.without_identity(old, list(whole)):
            split.alter(old, table, f"ALTER TABLE {table} REPLICA IDENTITY FULL")
        if self._split:
            self._split.prepare_source()
        self._fingerprint = catalog.fingerprint(old)
        whole = self._split.copied() if self._split else dict(catalog.tables(old))  # as of the fingerprint
        self._filters = self._split.filters(self._shard) if self._split else dict.fromkeys(whole.values(), "true")
        address = clusters.server(self._origin.host, record.database).conninfo()
        schema.copy(address, record.name, owner_of(record.name), clusters.server(self._target.host, record.name).conninfo())
        copy_settings(self._origin, record.database, self._target, record.name)
        published = list(whole.values())
        if self._split:
            self._split.prepare_target(new, self._shard)
            published += [f"{table} WHERE ({rows})" for table, rows in self._filters.items()]
        old.execute(f"DROP PUBLICATION IF EXISTS {MOVE}; CREATE PUBLICATION {MOVE}" +
                    (" FOR TABLE " if published else "") + ", ".join("ONLY " + table for table in published))
        try:
            old.execute(f"SET statement_timeout = '{SLOT_SECONDS}s'")
            source.create_slot(old, MOVE)
        except errors.QueryCanceled:
            raise Problem(f"a long transaction on cluster {self._origin.number} keeps the copy from starting: the move goes on when "
                          "it has ended") from None
        old.execute("SET statement_timeout = 0")
        # Its commits wait for no standby: a failover ends the attempt, and the activation waits for all that is before it.
        new.execute(f"CREATE SUBSCRIPTION {MOVE} CONNECTION %s PUBLICATION {MOVE} "
                    "WITH (create_slot = false, streaming = off, synchronous_commit = off)", (address,))

    def _progress(self, old: Any, new: Any) -> move.Progress:
        progress = move.progress_of(old, new, MOVE, self._fingerprint)
        if progress is None:
            raise Problem(f"the schema of {self._record.database} has changed, or the copy fell too far behind: it starts again")
        if progress.errors >= MOST_ERRORS:
            raise Problem(f"the replication fails: the log of cluster {self._target.number}'s primary has PostgreSQL's error")
        return progress

    def _await_copy(self, old: Any, new: Any) -> None:
        started = time.monotonic()
        while (progress := self._progress(old, new)).copied < progress.tables:
            self._supervisor.report("Copying", "")
            time.sleep(min(0.2 + (time.monotonic() - started) / 20, 2))

    def _catches_up(self, position: str, deadline: float) -> bool:
        """The subscriber reports a position as written only between transactions, when it has applied all before it."""
        while not sql.rows(self._origin.cursor, "SELECT FROM pg_stat_replication JOIN pg_replication_slots ON active_pid = pid "
                                                "WHERE slot_name = %s AND write_lsn >= %s", MOVE, position):
            if time.monotonic() > deadline:
                return False
            time.sleep(0.01)
        return True

    def _switch_when_possible(self, old: Any, new: Any, copy: Record) -> Record:
        wait, problem = 1, ""
        while True:
            self._supervisor.report("CatchingUp", problem)
            self._progress(old, new)
            try:
                hosts = self._supervisor.find_poolers()
                if not await_standbys(self._target, SWITCH_SECONDS):
                    raise Problem(f"a standby of cluster {self._target.number} is behind")
                if not self._catches_up(self._origin.flush(), time.monotonic() + SWITCH_SECONDS):
                    raise Problem("the copy is still catching up with the writes")
                return self._switch(old, new, copy, hosts)
            except Problem as refusal:
                if any(one.state == records.FENCED for one in self._origin.read()[1] if one.name == copy.name):
                    raise
                problem = str(refusal)
            for _ in range(wait):
                self._supervisor.report("CatchingUp", problem)
                time.sleep(1)
            wait = min(wait * 2, LONGEST_RETRY_SECONDS)

    def _switch(self, old: Any, new: Any, copy: Record, hosts: list[str]) -> Record:
        started = time.monotonic()
        with poolers.paused(hosts, copy.name, [self._origin.number, self._target.number]):
            deadline = time.monotonic() + SWITCH_SECONDS
            fenced = copies.close(self._origin, self._record, self._target.number)
            try:
                self._fence(old)
                if not self._catches_up(self._origin.flush(), deadline):
                    raise Problem(f"the copy did not catch up within a pause of {SWITCH_SECONDS} s")
                if catalog.fingerprint(old) != self._fingerprint:
                    raise Problem("the schema has changed")
            except Problem:
                copies.reopen(self._origin, fenced)
                raise
            self._finish_copy(old, new)
            copies.activate(self._target, copy)
            with contextlib.suppress(errors.OperationalError):
                await_standbys(self._target, SWITCH_SECONDS)
        self.pause_seconds = time.monotonic() - started
        logger.info("%s is on cluster %d after a pause of %.2f s", copy.name, self._target.number, self.pause_seconds)
        return fenced

    def _fence(self, old: Any) -> None:
        if self._split:
            self._split.fence(split.departed(self._origin))
        else:
            source.end_sessions(old)

    def _finish_copy(self, old: Any, new: Any) -> None:
        new.execute(f"ALTER SUBSCRIPTION {MOVE} DISABLE")
        move.copy_sequences(old, new)
        if self._split:
            self._split.separate_sequences(new, self._shard)
        # Clients write again at once, so the comparison needs a snapshot from before that.
        new.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT 1")
