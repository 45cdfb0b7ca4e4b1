"""Delays the requests, workers and jobs of a region that has just become the primary, until the operator has flushed (emptied) its Redis.
That Redis is stale, because it has missed the cache invalidations and logouts in the other region."""
import time

from .state import Claim, Mode, Wish

LONGEST_HOLD_SECONDS = 20  # the longest wait for the Redis flush, because the operator or Redis may be down


class FlushHold:
    def __init__(self) -> None:
        self._stage: tuple[int, bool] | None = None
        self._deadline = 0.0

    def follow(self, wish: Wish, claim: Claim | None, mode: Mode) -> None:
        """Starts or ends the wait for the operator to empty Redis. The wait begins when this region claims the primary role. PostgreSQL may
        be promoted much later if the handover stalls, so the time limit starts again at the promotion."""
        stage = None
        if claim and claim.primary == wish.name and not wish.cluster and wish.flushed is not None and wish.flushed < claim.takeover:
            stage = (claim.takeover, mode is Mode.WRITES)
        if stage != self._stage:
            self._stage, self._deadline = stage, time.monotonic() + LONGEST_HOLD_SECONDS if stage else 0.0

    def holds(self) -> bool:
        return time.monotonic() < self._deadline
