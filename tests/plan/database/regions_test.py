"""What a region decides, step by step, and that no order of faults and commits lets both regions write without a force."""
import dataclasses
import math
import random
import unittest
from dataclasses import replace
from typing import Any
from unittest import mock

from scalableapp.diverged_wal import OPEN_END
from scalableapp.regions import lag, state, takeover
from scalableapp.regions.decision import Step, decide, may_initialize, promotion_refusal
from scalableapp.regions.state import Claim, Mode, Server, Wish
from scalableapp.regions.view import Problem, View

SILENT = Problem("PeerUnreachable", "")


@dataclasses.dataclass
class Region:
    """Patroni and PostgreSQL of one region. `records` stands for its WAL."""
    wish: Wish
    claim: Claim | None
    mode: Mode
    writes: bool = False
    system: str = "1"
    history: list[tuple[int, int]] = dataclasses.field(default_factory=lambda: [(1, OPEN_END)])
    records: list[int] = dataclasses.field(default_factory=list)
    limits: dict[str, int] = dataclasses.field(default_factory=dict)
    major: int = 17

    def server(self) -> Server:
        return Server(self.system, list(self.history), len(self.records), not self.writes, self.major, self.claim)

    def view(self, answer: Server | Problem) -> View:
        close = isinstance(answer, Server) and answer.position == len(self.records)
        return View(self.wish, self.claim, self.mode, self.system, self.major, self.limits, self.server(), answer, 0 if close else None)

    def step(self, answer: Server | Problem) -> Step:
        step = decide(self.view(answer))
        self.claim, self.mode = step.claim, step.mode
        return step

    def apply(self, answer: Server | Problem) -> None:
        if self.mode is not Mode.WRITES:
            self.writes = False
        elif not self.writes and not promotion_refusal(self.view(answer), math.inf):
            self.history[-1:] = [(self.history[-1][0], len(self.records)), (self.history[-1][0] + 1, OPEN_END)]
            self.writes = True

    def receive(self, peer: "Region") -> None:
        if self.mode is Mode.FOLLOWS and not self.writes and (peer.writes or peer.records[:len(self.records)] == self.records):
            self.history, self.records = list(peer.history), list(peer.records)

    def ask_for(self, **fields: Any) -> None:
        self.wish = replace(self.wish, **fields)


def pair() -> tuple[Region, Region]:
    return (Region(Wish("east", "east", 1, "west", drained=True), Claim("east", "east", 1), Mode.WRITES, True, records=[0]),
            Region(Wish("west", "east", 1, "east", drained=True), Claim("west", "east", 1), Mode.FOLLOWS, records=[0]))


def settle(*regions: Region) -> list[str]:
    """Returns each region's reason."""
    reasons = {}
    for _ in range(8):
        for one, other in (regions, regions[::-1]):
            problem = one.step(other.server()).problem
            one.apply(other.server())
            one.receive(other)
            reasons[one.wish.name] = problem.reason if problem else ""
    return [reasons[one.wish.name] for one in regions]


def forced_west() -> tuple[Region, Region]:
    east, west = pair()
    east.records.append(1)
    west.ask_for(primary="west", term=2, force_term=2)
    west.step(SILENT)
    west.apply(SILENT)
    west.records.append(2)
    return east, west


class Handover(unittest.TestCase):
    def test_needs_only_the_primary_regions_manifest(self) -> None:
        east, west = pair()
        west.ask_for(primary="west", term=2)
        self.assertEqual((settle(east, west), east.writes), (["", "AwaitingHandover"], True))
        east, west = pair()
        east.ask_for(primary="west", term=2)
        self.assertEqual((settle(east, west), east.mode, west.writes), (["", ""], Mode.FOLLOWS, True))

    def test_is_refused_while_the_other_region_cannot_take_over(self) -> None:
        for spoil in ({"records": []}, {"system": "2"}, {"major": 16}, {"claim": Claim("west", "east", 1, unfit="why")}):
            east, west = pair()
            east.ask_for(primary="west", term=2)
            for answer in (replace(west, **spoil).server(), SILENT):
                step = east.step(answer)
                self.assertEqual((step.mode, step.problem and step.problem.reason), (Mode.WRITES, "HandoverRefused"), spoil)

    def test_waits_for_the_jobs(self) -> None:
        east, west = pair()
        east.ask_for(primary="west", term=2, drained=False)
        self.assertEqual((settle(east, west), east.writes), (["", ""], True))

    def test_can_be_taken_back(self) -> None:
        east, west = pair()
        east.ask_for(primary="west", term=2)
        east.step(west.server())
        east.apply(SILENT)
        east.ask_for(primary="east", term=3)
        self.assertEqual((settle(east, west), east.writes, west.mode), (["", ""], True, Mode.FOLLOWS))

    def test_tells_the_new_primary_region_when_the_jobs_stopped(self) -> None:
        east, west = pair()
        east.ask_for(primary="west", term=2, jobs={"billing": 7})
        settle(east, west)
        self.assertEqual(west.claim and (west.claim.takeover, west.claim.jobs), (2, {"billing": 7}))
        west.ask_for(primary="west", term=3)
        settle(east, west)
        self.assertEqual(west.claim and (west.claim.term, west.claim.takeover, west.claim.jobs), (3, 2, {}))

    def test_one_that_is_taken_back_is_no_takeover_and_resumes_the_jobs(self) -> None:
        east, west = pair()
        east.ask_for(primary="west", term=2, jobs={"billing": 7})
        east.step(west.server())
        east.apply(SILENT)
        east.ask_for(primary="east", term=3, jobs=None)
        settle(east, west)
        self.assertEqual(east.claim and (east.claim.term, east.claim.takeover, east.claim.jobs), (3, 0, {"billing": 7}))

    def test_no_order_of_events_loses_a_write_or_has_two_primaries(self) -> None:
        handovers = 0
        for seed in range(300):
            chance, regions, acknowledged = random.Random(seed), pair(), [0]
            answers: list[Server | Problem] = [SILENT, SILENT]  # each may be old by the time that it is used
            commit = {"primary": "east", "term": 1}
            for _ in range(400):
                index = chance.randrange(2)
                one, other = regions[index], regions[1 - index]
                event = chance.choices(("ask", "cut", "step", "apply", "receive", "write", "commit", "sync", "crash"),
                                       (20, 3, 20, 20, 20, 6, 1, 4, 1))[0]
                if event in ("ask", "cut"):
                    answers[index] = other.server() if event == "ask" else SILENT
                elif event == "step":
                    one.step(answers[index])
                elif event == "apply":
                    one.apply(other.server())
                elif event == "receive":
                    one.receive(other)
                elif event == "write" and one.writes:
                    acknowledged.append(len(acknowledged))
                    one.records.append(acknowledged[-1])
                elif event == "commit":
                    commit = {"primary": chance.choice(("east", "west")), "term": int(str(commit["term"])) + 1}
                elif event == "sync":
                    one.ask_for(**commit)
                elif event == "crash":
                    one.writes = False
                self.assertFalse(one.writes and other.writes, seed)
                if one.writes:
                    self.assertEqual(one.records, acknowledged, seed)
            for one in regions:
                one.ask_for(**commit)
            settle(*regions)
            settle(*regions)
            self.assertEqual([one.wish.name for one in regions if one.writes], [commit["primary"]], seed)
            handovers += regions[1].writes
        self.assertGreater(handovers, 50)


class Failover(unittest.TestCase):
    def test_silence_alone_promotes_nobody(self) -> None:
        _, west = pair()
        west.ask_for(primary="west", term=2)
        self.assertEqual(west.step(SILENT).mode, Mode.FOLLOWS)

    def test_is_refused_while_the_primary_region_answers(self) -> None:
        east, west = pair()
        west.ask_for(primary="west", term=2, force_term=2)
        self.assertEqual((settle(east, west), west.writes), (["", "ForceRefused"], False))

    def test_the_old_region_is_fenced_and_keeps_its_rows_until_it_is_told(self) -> None:
        east, west = forced_west()
        self.assertEqual((settle(east, west), east.writes, east.records), (["Fenced", "PeerFenced"], False, [0, 1]))
        east.ask_for(discard_term=1)
        self.assertEqual(settle(east, west)[0], "Fenced")
        east.ask_for(primary="west", term=2, discard_term=2)
        self.assertEqual((settle(east, west), east.records), (["", ""], [0, 2]))

    def test_a_region_that_returns_does_not_promote_on_missing_evidence(self) -> None:
        east, west = forced_west()
        self.assertIn("does not confirm", promotion_refusal(east.view(SILENT), 31))
        self.assertIn("term 2", promotion_refusal(east.view(west.server()), 0))
        self.assertEqual(promotion_refusal(east.view(SILENT), 12), "")  # a failover inside the region
        self.assertEqual(promotion_refusal(west.view(SILENT), math.inf), "")

    def test_a_later_manifest_does_not_let_the_old_region_fence_the_new(self) -> None:
        east, west = forced_west()
        east.ask_for(primary="east", term=3)
        east.step(SILENT)
        self.assertEqual((settle(east, west)[0], west.writes), ("Fenced", True))

    def test_a_follower_is_not_rewound_far(self) -> None:
        east, west = pair()
        restored = replace(east.server(), history=[(1, 1), (2, OPEN_END)])
        for position, mode in ((1 << 20, Mode.FOLLOWS), (32 << 20, Mode.DETACHED)):
            self.assertEqual(decide(replace(west.view(restored), own=replace(west.server(), position=position))).mode, mode)

    def test_timelines_of_the_same_number_are_told_apart(self) -> None:
        self.assertTrue(state.reuses_timeline([(1, 5), (2, OPEN_END)], [(1, 4), (2, 9), (3, OPEN_END)]))
        self.assertFalse(state.reuses_timeline([(1, 4), (2, OPEN_END)], [(1, 4), (2, 9), (3, OPEN_END)]))


class Flush(unittest.TestCase):
    def test_requests_are_held_after_a_takeover_until_the_flush_or_the_deadline(self) -> None:
        west, hold = forced_west()[1], takeover.FlushHold()

        def holds(second: int, **wish: Any) -> bool:
            with mock.patch("time.monotonic", return_value=second):
                hold.follow(replace(west.wish, **wish), west.claim, west.mode)
                return hold.holds()

        self.assertEqual([holds(1), holds(1, flushed=0, cluster=1)], [False, False])
        self.assertEqual([holds(1, flushed=0), holds(2, flushed=2)], [True, False])
        self.assertEqual([holds(second, flushed=0) for second in (10, 29, 30, 99)], [True, True, False, False])


class FirstStart(unittest.TestCase):
    def test_data_of_its_own_is_never_overwritten(self) -> None:
        east, west = pair()
        west = replace(west, claim=None, mode=Mode.WRITES, writes=True, system="2")
        self.assertEqual((settle(east, west), west.mode), (["ForeignData"] * 2, Mode.WRITES))

    def test_a_rebuilt_region_copies_instead_of_starting_empty(self) -> None:
        east, west = forced_west()
        east = replace(east, claim=None, system="", writes=False)
        self.assertTrue(may_initialize(east.view(SILENT)))
        for answer in (west.server(), Problem("PeerRefusesLogin", "")):
            self.assertFalse(may_initialize(east.view(answer)))
        self.assertEqual(east.step(west.server())[:2], (Claim("east", "west", 2, forced=2), Mode.FOLLOWS))

    def test_a_region_that_could_not_replay_does_not_begin(self) -> None:
        east, west = pair()
        east.claim = Claim("east", "east", 1, limits={"max_connections": 200})
        for spoil, reason in (({"limits": {"max_connections": 100}}, "LimitTooLow"), ({"major": 16}, "VersionMismatch")):
            step = replace(west, claim=None, mode=Mode.WRITES, system="", **spoil).step(east.server())
            self.assertEqual((step.claim, step.problem and step.problem.reason), (None, reason))


class AfterAMajorUpgrade(unittest.TestCase):
    def setUp(self) -> None:
        east, self.west = pair()
        self.east = replace(east, system="2", major=18, claim=Claim("east", "east", 1, replaced=["1"]))

    def in_east(self) -> View:
        return replace(self.east.view(self.west.server()), replaced=["1"])

    def test_the_primary_starts_and_cannot_hand_over(self) -> None:
        self.assertEqual(promotion_refusal(self.in_east(), math.inf), "")
        self.east.ask_for(primary="west", term=2)
        self.assertEqual(decide(self.in_east()).mode, Mode.WRITES)

    def test_a_force_is_refused_and_one_that_happened_fences(self) -> None:
        self.west.ask_for(primary="west", term=2, force_term=2)
        self.assertEqual(self.west.step(self.east.server()).problem, Problem("ForceRefused", "east answers as the primary region"))
        self.west.step(SILENT)
        self.assertIn("term 2", promotion_refusal(self.in_east(), 0))
        self.assertEqual(decide(self.in_east()).mode, Mode.DETACHED)

    def test_only_listed_data_counts_as_replaced(self) -> None:
        for system, reason in (("1", "UpgradePending"), ("3", "ForeignData")):
            problem = replace(self.west, system=system).step(self.east.server()).problem
            self.assertEqual(problem and problem.reason, reason)


class Behind(unittest.TestCase):
    def test_a_busy_standby_is_in_sync_and_a_stuck_one_is_not(self) -> None:
        east, west = (one.server() for one in pair())
        measured = lag.Lag(0)
        for second in range(1, 100):
            measured.update(second, replace(east, position=second * 100), replace(west, position=min(second - 2, 50) * 100))
            self.assertEqual(measured.in_sync(second), 3 <= second <= 70, second)
        self.assertEqual((measured.tag(99).behind_bytes, measured.tag(130).behind_bytes), (4096, 4900))


if __name__ == "__main__":
    unittest.main()
