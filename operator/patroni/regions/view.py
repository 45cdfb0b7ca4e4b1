"""What one cluster knows when it decides, and which of that is evidence. Its twin is the same cluster in the other region, and its
siblings are the other clusters of shards in its own."""
import dataclasses
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from .state import Claim, Mode, Server, Sibling, Wish, bytes_past_fork

UPGRADE_PENDING = "UpgradePending"


class Problem(NamedTuple):
    reason: str
    message: str


@dataclasses.dataclass(frozen=True)
class View:
    wish: Wish
    claim: Claim | None
    mode: Mode
    system: str  # the system identifier of this region's data; empty if it has none yet
    major: int
    limits: dict[str, int]
    own: Server | None  # None unless this member leads and runs
    answer: Server | Problem  # the other region's answer
    lag_seconds: float | None = None  # the time since the standby was last caught up; None if it never was
    replaced: Sequence[str] = ()  # as in Claim
    siblings: Mapping[int, Sibling] = dataclasses.field(default_factory=dict)
    other_twins: Sequence[Server | None] = ()  # the siblings' twins; None for one that is silent or was not asked

    @property
    def problem(self) -> Problem | None:
        """Returns why the other region's answer cannot be used as evidence, or None if it can."""
        answer, peer = self.answer, self.wish.peer
        if isinstance(answer, Problem):
            return answer
        if answer.claim and answer.claim.name != peer:
            return Problem("WrongPeer", f"the `database` address of {peer} leads to the region {answer.claim.name}")
        if answer.claim and (found := answer.claim.cluster or 0) != (self.wish.cluster or 0):
            return Problem("WrongPeer", f"the address of cluster {self.wish.cluster or 0} in {peer} leads to its cluster {found}")
        if self.system and answer.system != self.system:
            if answer.claim and (answer.system in self.replaced or self.system in answer.claim.replaced):
                return Problem(UPGRADE_PENDING, f"after a major upgrade, {peer} has the data of PostgreSQL {answer.major}, and this "
                                                f"region that of {self.major}")
            return Problem("ForeignData", f"{peer} has another database than this region, and neither overwrites the other")
        if answer.claim is None:
            return Problem("PeerNotPrepared", f"the database of {peer} does not have `geo.regions` yet")
        if answer.major != self.major:
            return Problem("VersionMismatch", f"{peer} runs PostgreSQL {answer.major}, and this region {self.major}")
        return None

    @property
    def peer(self) -> Server | None:
        return self.answer if isinstance(self.answer, Server) and not self.problem else None

    @property
    def theirs(self) -> Claim | None:
        return self.peer.claim if self.peer else None

    @property
    def is_forced(self) -> bool:
        return self.wish.force_term == self.wish.term

    @property
    def own_bytes(self) -> int:
        """Bytes of WAL that only this region has."""
        return bytes_past_fork(self.own.history, self.own.position, self.peer.history) if self.own and self.peer else 0

    @property
    def peer_bytes(self) -> int:
        """Bytes of WAL that the other region wrote after its timeline diverged from this region's."""
        return bytes_past_fork(self.peer.history, self.peer.position, self.own.history) if self.own and self.peer else 0

    @property
    def kin(self) -> Server | None:
        """The twin's answer, even from across a major upgrade. Its term and its role count, but its position does not."""
        problem = self.problem
        return self.answer if isinstance(self.answer, Server) and (not problem or problem.reason == UPGRADE_PENDING) else None

    @property
    def claims(self) -> list[Claim]:
        """The claims of the siblings and of the twin, any of which may show a newer term."""
        return [one.claim for one in (*self.siblings.values(), self.kin) if isinstance(one, (Sibling, Server)) and one.claim]

    @property
    def leading_first(self) -> Claim | None:
        """The claim of cluster 0 if that cluster writes. The other clusters adopt its term."""
        first = self.siblings.get(0)
        return first.claim if first and first.has_data and first.mode is Mode.WRITES else None

    @property
    def any_twin_writes(self) -> bool:
        return any(twin and not twin.standby for twin in (self.kin, *self.other_twins))

    @property
    def all_twins_are_standbys(self) -> bool:
        return all(twin and twin.standby for twin in (self.peer, *self.other_twins))
