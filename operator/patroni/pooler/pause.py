"""Holds the clients' queries during a planned change. The pooler ends each pause by itself, so nothing that dies can leave it paused."""
import contextlib
import logging
import socket
import threading
import time
from typing import Any

from .. import contract, resolver
from . import pgbouncer
from .holds import Holds
from .routes import Routes

DRAIN_SECONDS = 5  # for open transactions; a longer one is cut off by the change
LONGEST_PAUSE_SECONDS = 30
CONNECT_SECONDS = 0.1
QUICK_POLLS_SECONDS = 5  # after that, a network that needs longer than CONNECT_SECONDS gets its time

logger = logging.getLogger("pooler")


def accepts_at_once(host: str) -> bool:
    """A Service without an endpoint soon drops connections instead of refusing them, because the kernel limits the rate of its ICMP
    errors. A login that began then would wait out its timeout although the new primary serves."""
    for address in resolver.addresses(host, CONNECT_SECONDS):
        with contextlib.suppress(OSError), socket.create_connection((address, pgbouncer.PORT), CONNECT_SECONDS):
            return True
    return False


class Pause:
    """Of the databases on one cluster, for one change. Each has its own hold, because the next member may begin to restart before the
    pause for the previous one has ended."""

    def __init__(self, settings: contract.PoolerSettings, cluster: int, routes: Routes, holds: Holds) -> None:
        self._cluster, self._routes, self._holds = cluster, routes, holds
        self._write_host, self._read_host = routes.hosts_of(cluster)["write"], routes.hosts_of(cluster)["read"]
        self._longest = settings.longest_pause_seconds or LONGEST_PAUSE_SECONDS
        self._holder = f"pause {id(self)}"
        self.started = time.monotonic()
        self.change_is_over = False
        self.has_resumed = False

    def _ask(self, host: str, query: str) -> Any:
        return pgbouncer.first_row(query, 1, host=host, application_name="scalableapp-pooler", **pgbouncer.server_login())

    def _primary(self) -> Any:
        """Identifies the server process that accepts writes. Asked by the Service, which on this node may lag behind Patroni."""
        return self._ask(self._write_host, "SELECT pg_postmaster_start_time() WHERE NOT pg_is_in_recovery()")

    def begin(self) -> bool:
        """True if the open transactions have ended."""
        before = self._primary()
        drained = self._holds.hold(self._holder, self._routes.all_names_on(self._cluster), DRAIN_SECONDS)
        threading.Thread(target=self._resume_in_time, args=(before, self.started), daemon=True).start()
        return drained

    def _servers_are_back(self, before: Any, paused_seconds: float) -> bool:
        if paused_seconds < QUICK_POLLS_SECONDS and not all(map(accepts_at_once, (self._write_host, self._read_host))):
            return False
        now = self._primary()
        changed = self.change_is_over or (before is not None and now != before)
        return now is not None and changed and self._ask(self._read_host, "SELECT 1") is not None

    def _resume_in_time(self, before: Any, started: float) -> None:
        try:
            while (seconds := time.monotonic() - started) < self._longest and not self._servers_are_back(before, seconds):
                time.sleep(0.1)
        finally:
            self._holds.release(self._holder)
            self.has_resumed = True
        logger.info("resumed after %.1f s", time.monotonic() - started)


def change_of(body: dict[str, Any]) -> tuple[int, str]:
    """Members with a bundle before 0.4 do not identify their changes."""
    return body.get("cluster", 0), body.get("change", "")


class Pauses:
    def __init__(self, settings: contract.PoolerSettings, routes: Routes, holds: Holds) -> None:
        self._settings, self._routes, self._holds = settings, routes, holds
        self._lock = threading.Lock()
        self._open: list[tuple[tuple[int, str], Pause]] = []

    def begin(self, body: dict[str, Any]) -> tuple[int, Any]:
        cluster, _ = change = change_of(body)
        if not self._routes.hosts_of(cluster):
            return 200, {"drained": True}
        pause = Pause(self._settings, cluster, self._routes, self._holds)
        with self._lock:
            self._open = [(other, one) for other, one in self._open if not one.has_resumed] + [(change, pause)]
            # Overlapping pauses share one deadline, so that repeated attempts cannot hold clients forever.
            pause.started = min(one.started for (number, _), one in self._open if number == cluster)
        return 200, {"drained": pause.begin()}

    def end(self, body: dict[str, Any]) -> tuple[int, Any]:
        for change, pause in self._open:
            if change == change_of(body):
                pause.change_is_over = True
        return 200, {}
