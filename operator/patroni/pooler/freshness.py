"""Replaces PgBouncer's server connections after a change of the schema, or of the settings of the server, a role or a database. PgBouncer
would otherwise keep giving new clients connections with outdated prepared statements or settings.

PostgreSQL announces neither change, so this module polls the catalog. The polls go through PgBouncer and need no extra connection, unless
clients in `Session` mode hold the whole pool."""
import collections
import concurrent.futures
import logging
import time
from typing import Any

from . import defaults, full_pools, jdbc, pgbouncer
from .holds import Holds

POLL_SECONDS = 1
ANSWER_SECONDS = 2
REPEAT_AFTER_SECONDS = 5  # a pool for standbys is reconnected again after this delay, as a standby may replay the change late

SETTINGS = f"SELECT (SELECT sum(hashtext(concat(setdatabase, ' ', setrole, setconfig))) FROM pg_db_role_setting), ({defaults.DEFAULTS})"
# A hash of the catalog entries that determine which columns a prepared statement returns.
SCHEMA = """SELECT sum(hash) FROM (
    SELECT hashtext(concat(c.oid, ' ', attnum, attname, atttypid, ' ', atttypmod, ' ', attcollation))
    FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attrelid >= 16384 AND attnum > 0
    WHERE c.oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm', 'f', 'c') AND relpersistence <> 't'
    UNION ALL SELECT hashtext(concat(oid, proargnames)) FROM pg_proc WHERE oid >= 16384) AS parts (hash)"""

logger = logging.getLogger("pooler")


def ask(database: str, query: str) -> Any:
    return pgbouncer.first_row(query, ANSWER_SECONDS, **pgbouncer.as_client(database))


def ask_beside_sessions(database: str, query: str) -> Any:
    return pgbouncer.first_row(query, ANSWER_SECONDS, **full_pools.address_of(database))


class Freshness:
    def __init__(self, holds: Holds, keeps_sessions: bool) -> None:
        self._holds = holds
        self._settings: dict[str, Any] = {}  # the last result of SETTINGS, by database
        self._schemas: dict[str, Any] = {}
        self._repeat_at: dict[str, float] = {}
        self._uncompared: set[str] = set()  # the reconnected pools that are yet to be checked for changed parameter defaults
        self._ask = ask_beside_sessions if keeps_sessions else ask
        self._jdbc = jdbc.Clients(ask)
        self._defaults = defaults.Defaults(self._ask, keeps_sessions)

    def _schema_changed(self, database: str, has_jdbc_clients: bool) -> bool:
        """Whether the schema has changed since the last call. The first call has nothing to compare with. It returns True, because the
        schema may already have changed since a client prepared a statement."""
        if has_jdbc_clients:
            self._jdbc.observe(database)
        before = self._schemas.get(database)
        self._schemas[database] = ask(database, SCHEMA) or before
        return bool(self._schemas[database] != before)

    def poll(self, pool: concurrent.futures.Executor) -> None:
        servers = [server for server in pgbouncer.show("SERVERS") if server["state"] in ("active", "idle", "used", "tested")]
        by_address = collections.defaultdict(set)
        for server in servers:
            by_address[server["addr"]].add(server["database"])
        # After a RECONNECT, check whether a parameter's default has changed (see defaults.py). This waits until the pool has a server
        # connection again, because the query would otherwise open one, and could take PostgreSQL's last connection slot.
        renewed = self._uncompared & {server["database"] for server in servers}
        self._uncompared -= {name for name in renewed if self._defaults.compare(name)}
        self._defaults.disconnect_outdated()
        sessions = self._defaults.sessions()
        # One query for each server is enough, because the settings of all its databases are in one catalog.
        settings = {address: pool.submit(self._ask, min(names), SETTINGS) for address, names in by_address.items()}
        of_jdbc = self._jdbc.databases_in_use()
        prepared = of_jdbc | {server["database"] for server in servers if server["prepared_statements"]}
        schemas = {pool.submit(self._schema_changed, name, name in of_jdbc): name for name in prepared}
        for future in concurrent.futures.as_completed(schemas):
            if future.result():
                self._reconnect(schemas[future])
                self._jdbc.note_change(schemas[future])
        self._follow_settings({name: future.result() for address, future in settings.items() for name in by_address[address]}, sessions)
        for name in [name for name, moment in self._repeat_at.items() if moment <= time.monotonic()]:
            del self._repeat_at[name]
            self._reconnect(name, is_repetition=True)
        self._jdbc.disconnect_outdated()

    def _follow_settings(self, answers: dict[str, Any], sessions: set[int]) -> None:
        """Reconnects the pools whose settings have changed. A pool without a server connection is checked once it has one again."""
        changed = {name: answer for name, answer in answers.items() if answer and answer != self._settings.get(name)}
        if not changed and not self._repeat_at and not self._uncompared and all(answers.values()):
            self._defaults.note_unchanged(sessions)
        self._settings.update(changed)
        for name in changed:
            self._reconnect(name)

    def _reconnect(self, database: str, is_repetition: bool = False) -> None:
        if not (self._defaults.note_first(database) and self._holds.reconnect(database, ANSWER_SECONDS)):
            self._repeat_at[database] = time.monotonic()
            return
        self._uncompared.add(database)
        if database.endswith(pgbouncer.READ_SUFFIX) and not is_repetition:
            self._repeat_at[database] = time.monotonic() + REPEAT_AFTER_SECONDS

    def findings(self) -> dict[str, bool]:
        return self._jdbc.findings()

    def follow(self) -> None:
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            while True:
                time.sleep(POLL_SECONDS)
                try:
                    self.poll(pool)
                except Exception:
                    logger.exception("cannot look for changes of the schema")
