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
    """Of the databases on one cluster."""

    def __init__(self, settings: contract.PoolerSettings, cluster: int, routes: Routes, holds: Holds) -> None:
        self._cluster, self._routes, self._holds = cluster, routes, holds
        self._write_host, self._read_host = routes.hosts_of(cluster)["write"], routes.hosts_of(cluster)["read"]
        self._longest = settings.longest_pause_seconds or LONGEST_PAUSE_SECONDS
        self._lock = threading.Lock()
        self._paused = False
        self._change_is_over = False

    def _ask(self, host: str, query: str) -> Any:
        return pgbouncer.first_row(query, 1, host=host, application_name="scalableapp-pooler", **pgbouncer.server_login())

    def _primary(self) -> Any:
        """Identifies the server process that accepts writes. Asked by the Service, which on this node may lag behind Patroni."""
        return self._ask(self._write_host, "SELECT pg_postmaster_start_time() WHERE NOT pg_is_in_recovery()")

    def begin(self) -> tuple[int, Any]:
        with self._lock:
            self._change_is_over = False
            if self._paused:
                return 200, {"drained": True}
            before = self._primary()
            started = time.monotonic()
            drained = self._holds.hold(f"cluster {self._cluster}", self._routes.all_names_on(self._cluster), DRAIN_SECONDS)
            self._paused = True
            threading.Thread(target=self._resume_in_time, args=(before, started), daemon=True).start()
        return 200, {"drained": drained}

    def end(self) -> tuple[int, Any]:
        with self._lock:
            self._change_is_over = True
        return 200, {}

    def _servers_are_back(self, before: Any, paused_seconds: float) -> bool:
        if paused_seconds < QUICK_POLLS_SECONDS and not all(map(accepts_at_once, (self._write_host, self._read_host))):
            return False
        now = self._primary()
        changed = self._change_is_over or (before is not None and now != before)
        return now is not None and changed and self._ask(self._read_host, "SELECT 1") is not None

    def _resume_in_time(self, before: Any, started: float) -> None:
        try:
            while (seconds := time.monotonic() - started) < self._longest and not self._servers_are_back(before, seconds):
                time.sleep(0.1)
        finally:
            with self._lock:
                self._holds.release(f"cluster {self._cluster}")
                self._paused = False
        logger.info("resumed after %.1f s", time.monotonic() - started)


class Pauses:
    def __init__(self, settings: contract.PoolerSettings, routes: Routes, holds: Holds) -> None:
        self._settings, self._routes, self._holds = settings, routes, holds
        self._pauses: dict[int, Pause] = {}

    def _of(self, body: dict[str, Any]) -> Pause | None:
        cluster = body.get("cluster", 0)
        if not self._routes.hosts_of(cluster):
            return None
        return self._pauses.setdefault(cluster, Pause(self._settings, cluster, self._routes, self._holds))

    def begin(self, body: dict[str, Any]) -> tuple[int, Any]:
        return pause.begin() if (pause := self._of(body)) else (200, {"drained": True})

    def end(self, body: dict[str, Any]) -> tuple[int, Any]:
        return pause.end() if (pause := self._of(body)) else (200, {})
