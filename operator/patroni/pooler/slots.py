"""Notices that PgBouncer has no connection left for a client. That can fail the one web pod that came last, which the load balancers
must not take for a broken pod. It also notices when that is near, for a warning."""
import time
from typing import Any

from . import pgbouncer

POLL_SECONDS = 1
REPORT_SECONDS = 60
NEARLY_FULL = 0.8
ABANDONED_SECONDS = 2  # no query of this pod waits longer for its answer


class Slots:
    def __init__(self, most_clients: int) -> None:
        self._most_clients = most_clients
        self._report_until = self._warn_until = 0.0

    def findings(self) -> dict[str, bool]:
        return {"full": time.monotonic() < self._report_until, "nearlyFull": time.monotonic() < self._warn_until}

    @staticmethod
    def _clients() -> int:
        """Counts the connected clients, without this query's own connection."""
        return sum(int(row["items"]) for row in pgbouncer.show("LISTS") if row["list"] == "used_clients") - 1

    @staticmethod
    def _waiting() -> list[dict[str, Any]]:
        """The clients that have waited a second for a busy pool. In a pause or a failover, a pool has no active server connection."""
        busy = {pool["database"] for pool in pgbouncer.show("POOLS") if pool["maxwait"] and pool["sv_active"]}
        clients = pgbouncer.show("CLIENTS") if busy else []
        return [one for one in clients if one["database"] in busy and one["state"] == "waiting" and one["wait"]]

    @staticmethod
    def _remove_abandoned(waiting: list[dict[str, Any]]) -> None:
        """Removes this pod's abandoned queries. PgBouncer would not notice that they have left, and keep their slots for two minutes."""
        for one in waiting:
            if one["addr"] == "unix" and one["wait"] >= ABANDONED_SECONDS:
                pgbouncer.admin(f"KILL_CLIENT {one['id']}", 1)

    def follow(self) -> None:
        while True:
            time.sleep(POLL_SECONDS)
            clients, waiting = self._clients(), self._waiting()
            self._remove_abandoned(waiting)
            if clients >= NEARLY_FULL * self._most_clients:
                self._warn_until = time.monotonic() + REPORT_SECONDS
            if clients >= self._most_clients or any(one["addr"] != "unix" for one in waiting):
                self._report_until = time.monotonic() + REPORT_SECONDS
