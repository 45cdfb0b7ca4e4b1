"""Decides what a region does next. Two regions cannot tell a dead peer from a cut link, so only a person's higher term moves the
primary, and every step needs evidence from the other region unless that person forces it. Pure functions."""
import dataclasses
from dataclasses import replace
from typing import NamedTuple

from .state import Claim, Mode, Server, Wish, bytes_past_fork

IN_SYNC_SECONDS = 20  # longer than a failover inside a region
HANDOVER_LAG_SECONDS = 5  # writes stop until the standby has caught up
# A failover inside the primary region may discard WAL that the standby region has already received. The standby region rewinds up
# to this many bytes automatically. A larger divergence fences it, because the rewind could delete committed transactions.
HARMLESS_REWIND_BYTES = 16 << 20
LED_LATELY_SECONDS = 30


class Problem(NamedTuple):
    reason: str
    message: str


@dataclasses.dataclass(frozen=True)
class View:
    wish: Wish
    claim: Claim | None
    mode: Mode
    system: str  # the identifier of this region's data; empty: it has none yet
    major: int
    limits: dict[str, int]
    own: Server | None  # None unless this member leads and runs
    answer: Server | Problem  # of the other region
    lag_seconds: float | None = None  # since the standby had all that the primary had then; None: not seen yet

    @property
    def problem(self) -> Problem | None:
        """Why the answer is no evidence."""
        answer, peer = self.answer, self.wish.peer
        if isinstance(answer, Problem):
            return answer
        if answer.claim and answer.claim.name != peer:
            return Problem("WrongPeer", f"the `database` address of {peer} leads to the region {answer.claim.name}")
        if self.system and answer.system != self.system:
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
        """Of WAL that only this region has."""
        return bytes_past_fork(self.own.history, self.own.position, self.peer.history) if self.own and self.peer else 0

    @property
    def peer_bytes(self) -> int:
        """Bytes of WAL that the other region wrote after its timeline diverged from this region's."""
        return bytes_past_fork(self.peer.history, self.peer.position, self.own.history) if self.own and self.peer else 0


class Step(NamedTuple):
    claim: Claim | None
    mode: Mode
    problem: Problem | None = None


def low_limit(view: View) -> Problem | None:
    for name, value in (view.theirs.limits if view.theirs else {}).items():
        if view.limits.get(name, value) < value:
            return Problem("LimitTooLow", f"`{name}` is {view.limits[name]} here and {value} in the primary region {view.wish.peer}")
    return None


def in_term(claim: Claim, primary: str, term: int, forced: int = 0) -> Claim:
    return replace(claim, primary=primary, term=term, alone=False, end=None, forced=max(forced, claim.forced))


def take_over(view: View, claim: Claim) -> Step:
    wish = view.wish
    return Step(replace(in_term(claim, wish.name, wish.term, wish.term), alone=True), Mode.WRITES)


def may_initialize(view: View) -> bool:
    """A region that is rebuilt from an old manifest must not start an empty database beside the real one."""
    return view.wish.primary == view.wish.name and isinstance(view.answer, Problem) and view.answer.reason == "PeerUnreachable"


def without_data(view: View) -> Step:
    wish, peer, theirs = view.wish, view.peer, view.theirs
    if view.mode is Mode.WRITES and may_initialize(view):
        return Step(view.claim, view.mode)
    if not peer or not theirs:
        return Step(view.claim, view.mode, view.problem)
    if peer.standby:
        return Step(view.claim, view.mode, Problem("NoPrimaryRegion", f"{wish.peer} has the data and takes no writes"))
    if problem := low_limit(view):
        return Step(view.claim, view.mode, problem)
    return Step(Claim(wish.name, theirs.primary, theirs.term, forced=theirs.forced), Mode.FOLLOWS)


def without_claim(view: View) -> Step:
    wish = view.wish
    if wish.primary == wish.name:
        return Step(Claim(wish.name, wish.name, wish.term, alone=True), view.mode)
    return Step(None, view.mode, Problem("ForeignData", f"this region has a database of its own, which {wish.primary} may not overwrite"))


def hand_over(view: View, claim: Claim) -> Step:
    wish, peer, theirs = view.wish, view.peer, view.theirs
    stop = Step(in_term(claim, wish.primary, wish.term), Mode.DETACHED)
    if view.is_forced:
        return stop
    if view.problem:
        why = view.problem.message
    elif theirs and theirs.unfit:
        why = theirs.unfit
    elif not peer or not peer.standby or view.lag_seconds is None or view.lag_seconds > HANDOVER_LAG_SECONDS:
        why = "it has not caught up"
    else:
        return stop if wish.drained and view.own else Step(claim, view.mode)
    return Step(claim, view.mode, Problem("HandoverRefused", f"this region goes on writing, because {wish.peer} cannot take over: {why}"))


def while_writing(view: View, claim: Claim) -> Step:
    wish, peer, theirs = view.wish, view.peer, view.theirs
    if wish.term > claim.term:
        if wish.primary != wish.name:
            return hand_over(view, claim)
        if view.is_forced:
            return take_over(view, claim)
        if not wish.peer or (peer and peer.standby):
            return Step(replace(in_term(claim, wish.name, wish.term), alone=claim.alone), view.mode)
        # This region may be back from an outage, and its term would fence the one with the newer data.
        return Step(claim, view.mode, Problem("HandoverRefused", f"term {wish.term} needs {wish.peer} to confirm that it has not led"))
    if theirs and theirs.term == claim.term and theirs.primary != claim.primary:
        return Step(claim, view.mode, Problem("TwoPrimaries", f"both regions claim term {claim.term}"))
    if not wish.peer:
        return Step(replace(claim, alone=True), view.mode)
    if theirs and theirs.term == claim.term:
        claim = replace(claim, alone=False)
    if view.peer_bytes:
        return Step(claim, view.mode, Problem("PeerFenced", f"{wish.peer} has WAL that this region never received, and does not follow"))
    return Step(claim, view.mode, view.problem)


def before_promotion(view: View, claim: Claim, own: Server) -> Step:
    wish, peer, theirs = view.wish, view.peer, view.theirs
    forced = view.is_forced and wish.primary == wish.name and wish.term >= claim.term
    if not peer or not theirs:
        return take_over(view, claim) if forced else Step(claim, view.mode, view.problem)
    stopped = theirs.term == claim.term and theirs.primary == wish.name and theirs.end is not None
    if stopped and own.position >= (theirs.end or 0) and not view.peer_bytes:
        return Step(claim, Mode.WRITES)
    if forced and stopped and (view.lag_seconds is None or view.lag_seconds > IN_SYNC_SECONDS):
        return take_over(view, claim)
    return Step(claim, Mode.FOLLOWS if stopped and not view.own_bytes else view.mode)


def asked_to_lead(view: View, claim: Claim) -> Step | Problem:
    wish, peer, theirs = view.wish, view.peer, view.theirs
    if not peer or not theirs:
        if view.is_forced:
            return take_over(view, claim)
        return Problem("AwaitingHandover", f"{wish.peer or claim.primary} has to hand over, and does not answer")
    # A handover is taken back before the other region has led.
    if view.mode is Mode.DETACHED and peer.standby and not view.peer_bytes:
        return Step(in_term(claim, wish.name, wish.term), view.mode)
    if view.is_forced:
        return Problem("ForceRefused", f"{wish.peer} answers as the primary region")
    return Problem("AwaitingHandover", f"{wish.peer} has to hand over, which needs the same `geo.primary` there")


def as_standby(view: View, claim: Claim, own: Server) -> Step:
    wish, peer = view.wish, view.peer
    claim = replace(claim, end=own.position) if claim.end is None else claim
    if not wish.peer:
        return Step(claim, Mode.DETACHED, Problem("NoPrimaryRegion", f"`geo.regions` no longer has the primary region {claim.primary}"))
    if not peer or peer.standby:
        return Step(claim, view.mode, view.problem)
    harmless = HARMLESS_REWIND_BYTES if view.mode is Mode.FOLLOWS else 0
    if view.own_bytes > harmless and wish.discard_term != claim.term:
        return Step(claim, Mode.DETACHED, Problem("Fenced", f"this region has {view.own_bytes} bytes of WAL that {wish.peer} never "
                                                            "received, and keeps its rows read-only"))
    return Step(claim, Mode.FOLLOWS, low_limit(view))


def decide(view: View) -> Step:
    wish, claim, own, theirs = view.wish, view.claim, view.own, view.theirs
    if not view.system:
        return without_data(view)
    if claim is None:
        return without_claim(view)
    if theirs and theirs.term > claim.term:
        fenced = view.mode is Mode.WRITES and theirs.primary != wish.name
        return Step(in_term(claim, theirs.primary, theirs.term, theirs.forced), Mode.DETACHED if fenced else view.mode)
    if theirs and theirs.forced > claim.forced:
        claim = replace(claim, forced=theirs.forced)
    if view.mode is Mode.WRITES:
        return while_writing(view, claim)
    if own is None or not own.standby:
        return Step(claim, view.mode, view.problem)
    if claim.primary == wish.name:
        return before_promotion(view, claim, own)
    step = as_standby(view, claim, own)
    if wish.primary != wish.name or wish.term <= claim.term:
        return step
    asked = asked_to_lead(view, claim)
    if isinstance(asked, Step):
        return asked
    return step if step.problem and step.problem.reason == "Fenced" else step._replace(problem=asked)


def promotion_refusal(view: View, seconds_without_primary: float) -> str:
    """Checked before each promotion, also that of a region which returns with its old settings. Empty: the member may write."""
    claim, peer, theirs = view.claim, view.peer, view.theirs
    if claim is None or not view.wish.peer:
        return ""
    if theirs and theirs.term > claim.term:
        return f"{theirs.primary} is the primary region in term {theirs.term}"
    if claim.alone or seconds_without_primary < LED_LATELY_SECONDS or (peer and peer.standby and theirs and theirs.primary == claim.name):
        return ""
    return f"this region had no primary for over {LED_LATELY_SECONDS} s, and {view.wish.peer} does not confirm that it has not taken over"
