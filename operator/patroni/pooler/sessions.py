"""Looks for session state that clients have left on server connections. Transaction pooling hands it to other clients without an
error, so two of them can hold the same advisory lock."""
import logging
import random
import time

from . import freshness, pgbouncer

POLL_SECONDS = 2
START_POLL_SECONDS = 0.1
REPORT_SECONDS = 3600
FINDINGS = ("advisoryLocks", "listen")
# A lock belongs to the session if its holder is in no transaction (number 0), or in this query's. Subscriptions are visible only on
# the connection that runs the query, which is the one that PgBouncer uses most.
QUERY = """SELECT EXISTS (SELECT FROM pg_locks JOIN pg_stat_activity USING (pid)
                          WHERE locktype = 'advisory' AND granted AND usename = session_user
                            AND (pid = pg_backend_pid() OR virtualtransaction LIKE '%/0')),
                  EXISTS (SELECT FROM pg_listening_channels())"""

logger = logging.getLogger("pooler")


class Sessions:
    def __init__(self) -> None:
        self._report_until = dict.fromkeys(FINDINGS, 0.0)
        self._protects_statements: bool | None = None

    def findings(self) -> dict[str, bool | None]:
        return {**{name: time.monotonic() < until for name, until in self._report_until.items()},
                "protectsStatements": self._protects_statements}

    def _confirm_protection(self) -> None:
        """Once, because the settings of a pod never change."""
        while not (in_force := {row["key"]: row["value"] for row in pgbouncer.show("CONFIG")}):
            time.sleep(START_POLL_SECONDS)
        self._protects_statements = pgbouncer.STATEMENT_PROTECTION.items() <= in_force.items()

    def poll(self) -> None:
        """Uses an idle server connection, so that it opens none and does not queue with the clients."""
        idle = [server["database"] for server in pgbouncer.show("SERVERS") if server["state"] in ("idle", "used")]
        if not idle:
            return
        database = random.choice(idle)
        first = freshness.ask(database, QUERY)
        # A transaction that is ending loses its number just before its locks, so one sighting is not enough.
        second = freshness.ask(database, QUERY) if first and any(first) else None
        for name, *sightings in zip(FINDINGS, first or (), second or ()):
            if all(sightings):
                self._report_until[name] = time.monotonic() + REPORT_SECONDS

    def follow(self) -> None:
        self._confirm_protection()
        while True:
            time.sleep(POLL_SECONDS)
            try:
                self.poll()
            except Exception:
                logger.exception("cannot look for session state")
