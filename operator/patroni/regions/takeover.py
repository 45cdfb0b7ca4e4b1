"""A region that has just become the primary holds its requests, workers and jobs until the operator has flushed its Redis."""
import time

from .state import Claim, Mode, Wish

LONGEST_HOLD_SECONDS = 20  # the operator or Redis may be down


class FlushHold:
    def __init__(self) -> None:
        self._stage: tuple[int, bool] | None = None
        self._deadline = 0.0

    def follow(self, wish: Wish, claim: Claim | None, mode: Mode) -> None:
        """Updates the hold on the leader. Its time limit restarts at the promotion, because a handover may stall before that."""
        stage = None
        if claim and claim.primary == wish.name and not wish.cluster and wish.flushed is not None and wish.flushed < claim.takeover:
            stage = (claim.takeover, mode is Mode.WRITES)
        if stage != self._stage:
            self._stage, self._deadline = stage, time.monotonic() + LONGEST_HOLD_SECONDS if stage else 0.0

    def holds(self) -> bool:
        return time.monotonic() < self._deadline
