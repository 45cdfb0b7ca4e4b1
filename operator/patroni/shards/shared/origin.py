"""Reads the tables that are copied to every shard (`sharding.copiedTables`) from their source, the database `app`. This module publishes
the tables for logical replication, and holds the one session through which all replication threads read them."""
import contextlib
import dataclasses
import threading
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from ... import sql
from ...mover import Problem, catalog, source
from .. import APPLICATION, identity
from . import MOST_KEYS, NAME, Key, shapes
from .shapes import Shape

CHUNK_BYTES = 4 << 20
MOST_BYTES_WITHOUT_KEY = 16 << 20
# Selects the WAL position that the synchronous standbys have confirmed, or the local one if none is required. It is null while a required
# standby is missing.
ACKNOWLEDGED = """
    SELECT (CASE WHEN current_setting('synchronous_standby_names') = '' THEN pg_current_wal_flush_lsn() ELSE (
        SELECT min(flush_lsn) FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')) END - '0/0')::int8"""


@dataclasses.dataclass(frozen=True)
class Rows:
    """The rows that the database `app` has for some primary keys."""
    shape: Shape
    text: str  # a JSON array of rows; each row is an array of the column values as text, in the order of `shape.types`


@dataclasses.dataclass(frozen=True)
class Snapshot:
    cursor: Any
    shapes: dict[str, Shape]
    position: int  # a WAL position; every commit that the snapshot sees lies before it
    next_xid: int
    running: frozenset[int]

    def sees(self, xid: int) -> bool:
        """Whether the snapshot sees the transaction with the 32-bit ID `xid`. A commit that the replication slot has delivered may still be
        invisible, because snapshots see it only once the synchronous standby has confirmed it."""
        return (xid - self.next_xid) % (1 << 32) >= 1 << 31 and xid not in self.running

    def read(self, name: str, keys: Iterable[Key]) -> Rows:
        shape = self.shapes[name]
        self.cursor.execute(f"SELECT set_config('scalableapp.keys', {shapes.json_literal(keys)}, true) IS NULL")
        query = f"FROM {shape.rows} AS t WHERE " + shape.has_key_in("current_setting('scalableapp.keys')")
        if not shape.key and sql.rows(self.cursor, f"SELECT sum(length(ROW(t.*)::text)) > {MOST_BYTES_WITHOUT_KEY} {query}")[0][0]:
            raise Problem(f"it has no key and more than {MOST_BYTES_WITHOUT_KEY >> 20} MiB: add a primary key")
        return Rows(shape, sql.rows(self.cursor, f"SELECT coalesce(json_agg({shapes.as_texts(shape.types)}), '[]')::text {query}")[0][0])


def describe(cursor: Any, names: Iterable[str]) -> dict[str, Shape]:
    return {name: shape for name in names if (shape := shapes.describe(cursor, name))}


def outline(found: dict[str, Shape]) -> Any:
    """Returns each table's OID, partitions and key. When this result changes, the caller starts over with a new replication slot."""
    return {name: (shape.table.oid, set(shape.table.leaves), shape.key) for name, shape in found.items()}


def publishable(cursor: Any, found: dict[str, Shape], is_held: bool) -> dict[int, str]:
    """Returns the tables and partitions to publish. `is_held` is true while a schema migration is due or running. Tables without a replica
    identity are left out during that time, because publishing them would make PostgreSQL refuse the migration's UPDATE and DELETE."""
    leaves = {oid: leaf for shape in found.values() for oid, leaf in shape.table.leaves.items()}
    waiting = catalog.without_identity(cursor, list(leaves)) if is_held else []
    return {oid: leaf for oid, leaf in leaves.items() if leaf not in waiting}


def is_published(cursor: Any, oids: Iterable[int]) -> bool:
    return sql.rows(cursor, "SELECT ARRAY(SELECT prrelid::int8 FROM pg_publication_rel WHERE prpubid = p.oid ORDER BY 1) "
                            "FROM pg_publication p WHERE pubname = %s", NAME) == [(sorted(oids),)]


def publish(cursor: Any, names: Iterable[str], is_held: bool) -> dict[str, Shape]:
    """Publishes the named tables that exist, and returns them. The application's role becomes the publication's owner, because the event
    trigger in lost_key.py has to alter the publication, and runs as that role during a schema migration."""
    found = describe(cursor, names)
    leaves = publishable(cursor, found, is_held)
    if not is_held:
        identity.ensure_any(cursor, list(leaves))
    if not is_published(cursor, leaves):
        source.unpublish(cursor, NAME)
        source.publish(cursor, NAME, dict.fromkeys(leaves.values(), "true"))
    cursor.execute(f"ALTER PUBLICATION {NAME} OWNER TO {APPLICATION}")
    return found


class Origin:
    def __init__(self, cursor: Any, names: Sequence[str]) -> None:
        self._cursor, self._names, self._lock = cursor, names, threading.Lock()
        cursor.execute(shapes.SESSION)

    @property
    def is_open(self) -> bool:
        return not self._cursor.connection.closed

    @contextlib.contextmanager
    def session(self) -> Iterator[Any]:
        with self._lock:
            yield self._cursor

    @contextlib.contextmanager
    def snapshot(self) -> Iterator[Snapshot]:
        """Yields a snapshot. It locks the tables first, because a rewritten or truncated table looks empty to an older snapshot."""
        with self.session() as cursor:
            found = describe(cursor, self._names)
            try:
                cursor.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY" +
                               "".join(f"; LOCK {shape.rows} IN ACCESS SHARE MODE" for shape in found.values()))
                position, text = sql.rows(cursor, "SELECT (pg_current_wal_flush_lsn() - '0/0')::int8, pg_current_snapshot()::text")[0]
                _, next_xid, running = text.split(":")
                yield Snapshot(cursor, found, position, int(next_xid), frozenset(int(xid) % (1 << 32) for xid in running.split(",") if xid))
            finally:
                cursor.execute("ROLLBACK")


def end_of_chunk(cursor: Any, shape: Shape, low: Key | None) -> Key | None:
    """Tables are compared with the shards' copies in chunks. Returns the last key of the chunk after `low`, or None for the last chunk."""
    found = shape.key and sql.rows(cursor, f"""
        SELECT key FROM (SELECT {shapes.as_texts(shape.key)} AS key, sum(length(ROW(t.*)::text) + {CHUNK_BYTES // MOST_KEYS}) OVER (
                             ORDER BY {shapes.quoted(shape.key, 't.')} ROWS UNBOUNDED PRECEDING) AS bytes
                         FROM {shape.rows} AS t WHERE {shape.between(low, None)} ORDER BY {shapes.quoted(shape.key, 't.')}) AS sums
        WHERE bytes > {CHUNK_BYTES} LIMIT 1""")
    return tuple(found[0][0]) if found else None
