"""Holds the clients' queries during a planned change. The pooler ends each pause by itself, so nothing that dies can leave it paused."""
import logging
import threading
import time
from typing import Any

from pooler import pgbouncer

DRAIN_SECONDS = 5  # for open transactions; a longer one is cut off by the change
LONGEST_PAUSE_SECONDS = 30

logger = logging.getLogger("pooler")


class Pause:
    def __init__(self, settings: dict[str, Any]) -> None:
        self._write_host, self._read_host = settings["writeHost"], settings["readHost"]
        self._longest = settings.get("longestPauseSeconds", LONGEST_PAUSE_SECONDS)
        self._lock = threading.Lock()
        self._paused = False
        self._change_is_over = False

    def _ask(self, host: str, query: str) -> Any:
        return pgbouncer.first_row(query, 1, host=host, application_name="scalableapp-pooler", **pgbouncer.server_login())

    def _primary(self) -> Any:
        """Identifies the server process that accepts writes. Asked by the Service, which on this node may lag behind Patroni."""
        return self._ask(self._write_host, "SELECT pg_postmaster_start_time() WHERE NOT pg_is_in_recovery()")

    def begin(self, _: dict[str, Any]) -> tuple[int, Any]:
        with self._lock:
            self._change_is_over = False
            if self._paused:
                return 200, {"drained": True}
            before = self._primary()
            started = time.monotonic()
            drained = pgbouncer.admin("PAUSE", DRAIN_SECONDS)
            self._paused = True
            threading.Thread(target=self._resume_in_time, args=(before, started), daemon=True).start()
        return 200, {"drained": drained}

    def end(self, _: dict[str, Any]) -> tuple[int, Any]:
        with self._lock:
            self._change_is_over = True
        return 200, {}

    def _servers_are_back(self, before: Any) -> bool:
        now = self._primary()
        changed = self._change_is_over or (before is not None and now != before)
        return now is not None and changed and self._ask(self._read_host, "SELECT 1") is not None

    def _resume_in_time(self, before: Any, started: float) -> None:
        try:
            while time.monotonic() - started < self._longest and not self._servers_are_back(before):
                time.sleep(0.1)
        finally:
            with self._lock:
                if not any(pgbouncer.admin("RESUME", 2) for _ in range(3)):
                    logger.error("PgBouncer did not confirm RESUME")
                self._paused = False
        logger.info("resumed after %.1f s", time.monotonic() - started)
