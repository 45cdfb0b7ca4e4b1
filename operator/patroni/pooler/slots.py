"""Notices that PgBouncer has no connection left for a client. That can fail the one web pod that came last, which the load balancers
must not take for a broken pod. It also notices when that is near, for a warning."""
import time

from . import pgbouncer

POLL_SECONDS = 1
REPORT_SECONDS = 60
NEARLY_FULL = 0.8


class Slots:
    def __init__(self, most_clients: int) -> None:
        self._most_clients = most_clients
        self._report_until = self._warn_until = 0.0

    def findings(self) -> dict[str, bool]:
        return {"full": time.monotonic() < self._report_until, "nearlyFull": time.monotonic() < self._warn_until}

    @staticmethod
    def _clients() -> int:
        """Without the one that asks."""
        return sum(int(row["items"]) for row in pgbouncer.show("LISTS") if row["list"] == "used_clients") - 1

    @staticmethod
    def _keeps_clients_waiting() -> bool:
        """In a pause or a failover, clients wait without an active server connection."""
        return any(pool["maxwait"] and pool["sv_active"] for pool in pgbouncer.show("POOLS"))

    def follow(self) -> None:
        while True:
            time.sleep(POLL_SECONDS)
            clients = self._clients()
            if clients >= NEARLY_FULL * self._most_clients:
                self._warn_until = time.monotonic() + REPORT_SECONDS
            if clients >= self._most_clients or self._keeps_clients_waiting():
                self._report_until = time.monotonic() + REPORT_SECONDS
