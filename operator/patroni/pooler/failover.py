"""Closes PgBouncer's connections to a former primary as soon as the write Service leads to a new one. If the former primary's node is lost,
nothing else closes them, and their clients would wait for the TCP timeout, which is longer than a failover."""
import concurrent.futures
import logging
import time
from typing import Any

from . import full_pools, pgbouncer, pool_commands
from .holds import Holds
from .routes import Routes

POLL_SECONDS = 1
LOST_POLL_SECONDS = 0.2
ANSWER_SECONDS = 1
IDENTITY = "SELECT pg_postmaster_start_time()"

logger = logging.getLogger("pooler")


def servers_of(databases: list[str]) -> list[dict[str, Any]]:
    """Returns the databases' server connections that have logged in."""
    return [one for one in pgbouncer.show("SERVERS") if one["database"] in databases and one["state"] != "new"]


def close(databases: list[str], dead: set[int]) -> None:
    """Closes the server connections whose IDs are in `dead`. It avoids PgBouncer's KILL, which would disconnect every client."""
    servers = servers_of(databases)
    for database in databases:
        are_dead = [one["id"] in dead for one in servers if one["database"] == database]
        if all(are_dead):  # an immediate RECONNECT also aborts a server login that still waits for the lost node
            pgbouncer.admin("RECONNECT " + pgbouncer.quoted(database, '"'), ANSWER_SECONDS)
        elif any(are_dead):  # Holds.reconnect() is unsuitable, because it runs a query that could go to the former primary
            pool_commands.reconnect_between_logins(database, ANSWER_SECONDS)
    in_use = {one["ptr"] for one in servers_of(databases) if one["id"] in dead}
    waiting = [client["id"] for client in pgbouncer.show("CLIENTS") if client["link"] in in_use]
    for client in waiting:
        pgbouncer.admin(f"KILL_CLIENT {client}", ANSWER_SECONDS)
    logger.warning("another primary answers for %s: disconnected %d clients of the former one", ", ".join(databases), len(waiting))


class Primary:
    """Watches the primary of one cluster."""

    def __init__(self, holds: Holds) -> None:
        self._holds = holds
        self._checked_at = time.monotonic()
        self._identity: Any = None
        self._dead: set[int] | None = None  # the connections that were open when the primary stopped answering

    def is_lost(self) -> bool:
        return self._dead is not None

    def check(self, host: str, databases: list[str]) -> None:
        servers = servers_of(databases)
        if not servers and not self.is_lost():
            self._identity = None
            return
        identity = None
        # Ask through PgBouncer first, because that needs no extra connection to the primary.
        if not self.is_lost() and not full_pools.is_full(servers[0]["database"]):
            identity = pgbouncer.first_row(IDENTITY, ANSWER_SECONDS, **pgbouncer.as_client(servers[0]["database"]))
        if identity is None:
            servers = servers_of(databases)
            identity = pgbouncer.first_row(IDENTITY, ANSWER_SECONDS, host=host, application_name="scalableapp-pooler",
                                           **pgbouncer.server_login())
        # Ignore this check if the databases were paused since the last one. A planned switchover pauses them, and closes the old
        # connections itself without client errors.
        previous_check, self._checked_at = self._checked_at, time.monotonic()
        if self._holds.held_any_since(previous_check, databases):
            self._identity, self._dead = None, None
        elif identity is not None:
            if self._dead is not None and identity != self._identity:
                close(databases, self._dead)
            self._identity, self._dead = identity, None
        elif self._identity is not None and not self.is_lost():
            self._dead = {one["id"] for one in servers}


def follow(routes: Routes, holds: Holds) -> None:
    primaries: dict[int, Primary] = {}

    def check(cluster: int) -> None:
        primaries.setdefault(cluster, Primary(holds)).check(routes.hosts_of(cluster)["write"], routes.all_names_on(cluster))

    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        while True:
            time.sleep(LOST_POLL_SECONDS if any(one.is_lost() for one in primaries.values()) else POLL_SECONDS)
            clusters = {0, *(record.cluster for record in routes.located.values())}
            for gone in primaries.keys() - clusters:
                del primaries[gone]
            try:
                list(pool.map(check, clusters))
            except Exception:
                logger.exception("cannot look for a lost primary")
