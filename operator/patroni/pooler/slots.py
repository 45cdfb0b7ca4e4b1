"""Notices that PgBouncer has no connection left for a client. That can fail the one web pod that came last, which the load balancers
must not take for a broken pod."""
import time

from . import pgbouncer

POLL_SECONDS = 1
REPORT_SECONDS = 60


class Slots:
    def __init__(self, most_clients: int) -> None:
        self._most_clients = most_clients
        self._report_until = 0.0

    def findings(self) -> dict[str, bool]:
        return {"full": time.monotonic() < self._report_until}

    def _refuses_clients(self) -> bool:
        clients = sum(int(row["items"]) for row in pgbouncer.show("LISTS") if row["list"] == "used_clients")
        return clients > self._most_clients  # one of them is this query

    @staticmethod
    def _keeps_clients_waiting() -> bool:
        """In a pause or a failover, clients wait without an active server connection."""
        return any(pool["maxwait"] and pool["sv_active"] for pool in pgbouncer.show("POOLS"))

    def follow(self) -> None:
        while True:
            time.sleep(POLL_SECONDS)
            if self._refuses_clients() or self._keeps_clients_waiting():
                self._report_until = time.monotonic() + REPORT_SECONDS
