"""Pauses a shard's queries in PgBouncer while the shard moves to another PostgreSQL cluster, and then routes them to its new place."""
import threading
import time
from typing import Any

from ..shards import records
from . import pause
from .configuration import Configuration
from .holds import Holds
from .routes import Routes

DRAIN_SECONDS = 0.7  # how long to wait for open transactions to end; if one takes longer, the move is retried later
LEASE_SECONDS = 5


class Moves:
    def __init__(self, routes: Routes, holds: Holds, configuration: Configuration) -> None:
        self._routes, self._holds, self._configuration = routes, holds, configuration
        self._lock = threading.Lock()
        self._paused: dict[str, float] = {}  # when each database was paused

    def refresh(self, _: dict[str, Any]) -> tuple[int, Any]:
        self._routes.refresh()
        return 200, {"id": self._routes.routing.get("id"), "names": len(self._routes.located)}

    def pause(self, body: dict[str, Any]) -> tuple[int, Any]:
        name = str(body.get("name"))
        if name not in self._routes.located:
            return 404, {}
        with self._lock:
            self._paused[name] = started = time.monotonic()
            self._configuration.pin(name)
        threading.Thread(target=self._resume_in_time, args=(name, started), daemon=True).start()
        return 200, {"drained": self._holds.hold(name, [name], DRAIN_SECONDS)}

    def resume(self, body: dict[str, Any]) -> tuple[int, Any]:
        name = str(body.get("name"))
        self._routes.refresh(body.get("clusters"))
        if not self._is_closed(name):
            self._release(name, self._paused.get(name))
        return 200, {}

    def _is_closed(self, name: str) -> bool:
        record = self._routes.located.get(name)
        return record is not None and record.state == records.FENCED

    def _release(self, name: str, started: float | None) -> None:
        with self._lock:
            if started is not None and self._paused.get(name) == started:
                del self._paused[name]
                try:
                    self._configuration.unpin(name)
                finally:  # safe even if the route still leads to the shard's old cluster, because that cluster refuses the shard's writes
                    self._holds.release(name, with_reload=True)

    def _resume_in_time(self, name: str, started: float) -> None:
        """Ends a pause after LEASE_SECONDS, in case resume() is never called. A crash during a move can leave the shard closed (FENCED).
        The pause then lasts longer, up to a limit, so that clients do not fail while shards/repair.py finishes or undoes the move."""
        time.sleep(LEASE_SECONDS)
        while self._paused.get(name) == started and self._is_closed(name) and time.monotonic() - started < pause.LONGEST_PAUSE_SECONDS:
            time.sleep(0.1)
        self._release(name, started)
