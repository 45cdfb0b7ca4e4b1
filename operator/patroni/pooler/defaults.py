"""Makes clients follow a new default of a parameter that PgBouncer tracks, such as the write stop's `default_transaction_read_only`.

PgBouncer gives each client the values of the pool's first login, and sets them on each server connection that the client gets. RECONNECT
renews them only for later clients, so the earlier ones are disconnected."""
import contextlib
import logging
import time
from collections.abc import Callable
from typing import Any

import psycopg2

from . import jdbc, pgbouncer, reset

READ_ONLY = "default_transaction_read_only"
NAMES = ", ".join(f"'{name}'" for name in reset.TRACKED if name not in ("application_name", "client_encoding"))  # drivers send those
DEFAULTS = f"SELECT json_object_agg(name, reset_val) FROM pg_settings WHERE name IN ({NAMES})"
LOGIN_SECONDS = 2

logger = logging.getLogger("pooler")


def clients() -> list[dict[str, Any]]:
    """Returns the rows of SHOW CLIENTS, without this pod's own connections."""
    return [one for one in pgbouncer.show("CLIENTS") if one["addr"] != "unix"]


def read_only_at_login(database: str) -> str | None:
    """Returns the read-only default that the pool gives a new client, or None. This needs no server connection, except that psycopg2 would
    use one to replace another DateStyle."""
    with (contextlib.suppress(psycopg2.Error, TimeoutError),
          pgbouncer.connected(LOGIN_SECONDS, options="-cDateStyle=ISO", **pgbouncer.as_client(database)) as cursor):
        return str(cursor.connection.get_parameter_status(READ_ONLY))
    return None


class Defaults:
    def __init__(self, ask: Callable[[str, str], Any], keeps_sessions: bool) -> None:
        """`ask` takes a database and a query, and returns the first row or None."""
        self._ask = ask
        self._keeps_sessions = keeps_sessions
        self._known: dict[str, dict[str, str]] = {}  # by database
        self._following: set[int] = set()
        self._outdated: set[int] = set()

    def sessions(self) -> set[int]:
        """Returns the IDs of the clients that keep their server connection until they disconnect."""
        return {one["id"] for one in clients() if one["link"]} if self._keeps_sessions else set()

    def note_unchanged(self, sessions: set[int]) -> None:
        """Notes the sessions that began while the pool's values were current. They follow the server's defaults as direct clients do."""
        self._following = sessions

    def note_first(self, database: str) -> bool:
        """Records the pool's defaults, and returns whether they are known. Call it before the first RECONNECT, because a stop of writes
        may have begun or ended since the pool's first login."""
        if database not in self._known and (found := self._ask(database, DEFAULTS)) and (given := read_only_at_login(database)):
            self._known[database] = {**found[0], READ_ONLY: given}
        return database in self._known

    def compare(self, database: str) -> bool:
        """Marks the clients as outdated if a default has changed, and returns whether the server answered. Call it after RECONNECT,
        because only a new connection has the settings of its role and database."""
        if not (found := self._ask(database, DEFAULTS)):
            return False
        changed = {name for name, value in found[0].items() if self._known[database].get(name, value) != value}
        self._known[database] = found[0]
        # The servers of a read-only pool can differ in READ_ONLY, which does not matter because no client writes there.
        if changed - ({READ_ONLY} if database.endswith(pgbouncer.READ_SUFFIX) else set()):
            logger.warning("disconnecting the clients of %s, because the default of %s has changed", database, ", ".join(sorted(changed)))
            self._outdated |= {one["id"] for one in clients() if one["database"] == database} - self._following
        return True

    def disconnect_outdated(self) -> None:
        """Disconnects the marked clients. In `Transaction` mode, it does so only between two transactions."""
        for _ in range(jdbc.ATTEMPTS):
            if not self._outdated or not (everybody := pgbouncer.show("CLIENTS")):  # a working console always lists itself
                return
            self._outdated &= {one["id"] for one in everybody}
            for one in everybody:
                is_due = one["id"] in self._outdated and (self._keeps_sessions or not one["link"])
                if is_due and pgbouncer.admin(f"KILL_CLIENT {one['id']}", 1):
                    self._outdated.remove(one["id"])
            time.sleep(jdbc.ATTEMPT_SECONDS if self._outdated else 0)
