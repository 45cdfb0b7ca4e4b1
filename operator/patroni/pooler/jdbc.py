"""The JDBC driver remembers the columns of a prepared statement until PostgreSQL reports that they have changed. A new server connection
never reports that, so such a client would fail at its next use of the statement, however late, or misread a column. These clients are
disconnected between two transactions. A pool checks an idle connection before it lends it, so only busy ones see an error."""
import sys
import time
from collections.abc import Callable
from typing import Any

from . import pgbouncer

APPLICATION_NAME = "PostgreSQL JDBC Driver"
ATTEMPTS, ATTEMPT_SECONDS = 10, 0.02  # at each poll, to meet a busy client between two transactions
DROPPED = "0"
TYPES = """SELECT json_object_agg(name, types) FROM (
    SELECT c.oid::regclass::text, string_agg(atttypid::text, ' ' ORDER BY attnum)
    FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attrelid >= 16384 AND attnum > 0
    WHERE relkind IN ('r', 'p', 'v', 'm', 'f') AND relpersistence <> 't' AND NOT relispartition GROUP BY c.oid) AS tables (name, types)"""
# It sees one server connection, which is the one that PgBouncer uses most.
SELECTS_ALL = r"SELECT count(*) > 0 FROM pg_prepared_statements WHERE statement ~* '(select|distinct|returning|[,.])\s*\*'"


def clients() -> list[dict[str, Any]]:
    return [one for one in pgbouncer.show("CLIENTS") if one["application_name"] == APPLICATION_NAME and one["prepared_statements"]]


def is_retyped(before: str, now: str) -> bool:
    return any(new not in (old, DROPPED) for old, new in zip(before.split(), now.split()))


class Clients:
    def __init__(self, ask: Callable[[str, str], Any]) -> None:
        """ask: takes a database and a query, and returns the first row or None."""
        self._ask = ask
        self._types: dict[str, dict[str, str]] = {}  # by database and table
        self._select_all: set[str] = set()  # databases
        self._outdated: set[int] = set()

    def _read_types(self, database: str) -> dict[str, str]:
        if found := self._ask(database, TYPES):
            self._types[database] = {sys.intern(name): sys.intern(types) for name, types in (found[0] or {}).items()}
        return self._types.get(database, {})

    def observe(self, database: str) -> None:
        """Of a database that has such clients, before its schema is polled."""
        if database not in self._types:
            self._read_types(database)
        if database not in self._select_all and self._ask(database, SELECTS_ALL) == (True,):
            self._select_all.add(database)

    def note_change(self, database: str) -> None:
        """After its server connections were replaced. An added column affects no statement that names its columns."""
        if (before := self._types.get(database)) is None:
            return
        changed = [(before[name], types) for name, types in self._read_types(database).items() if before.get(name, types) != types]
        if any(database in self._select_all or is_retyped(*pair) for pair in changed):
            self._outdated |= {one["id"] for one in clients() if one["database"] == database}

    def disconnect_outdated(self) -> None:
        for _ in range(ATTEMPTS):
            if not self._outdated:
                return
            left = [one for one in clients() if one["id"] in self._outdated]
            self._outdated = {one["id"] for one in left if one["link"] or not pgbouncer.admin(f"KILL_CLIENT {one['id']}", 1)}
            time.sleep(ATTEMPT_SECONDS)
