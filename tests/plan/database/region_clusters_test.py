"""Three clusters in each of two regions, with the real decisions, in seeded orders of requests, old readings and cut links."""
import dataclasses
import os
import random
import unittest
from dataclasses import replace
from typing import Any

from regions_test import SILENT, Region, pair
from scalableapp.regions.decision import may_initialize, needs_other_twins
from scalableapp.regions.state import Mode, Server, Sibling
from scalableapp.regions.view import Problem, View

SEEDS = range(int(os.environ.get("SEEDS", "100")))
NUMBERS = range(3)


@dataclasses.dataclass
class Cluster(Region):
    """With what it last read of the others."""
    answer: Server | Problem = SILENT
    siblings: dict[int, Sibling] = dataclasses.field(default_factory=dict)
    other_twins: list[Server | None] = dataclasses.field(default_factory=list)

    def view(self, answer: Server | Problem) -> View:
        view = replace(super().view(answer), siblings=self.siblings, other_twins=[None] * len(self.siblings))
        return replace(view, other_twins=self.other_twins) if needs_other_twins(view) else view


class World:
    def __init__(self) -> None:
        self.regions = self.east, self.west = [[Cluster(**vars(pair()[side])) for _ in NUMBERS] for side in (0, 1)]
        self.cut: set[int] = set()
        self.acknowledged = [[0] for _ in NUMBERS]
        for region in self.regions:
            for number, one in enumerate(region):
                one.ask_for(cluster=number)
                one.claim = one.claim and replace(one.claim, cluster=number, clusters=[other for other in NUMBERS if other != number])
        self.settle(1)

    def ask_for(self, *sides: int, **fields: Any) -> None:
        for side in sides:
            for one in self.regions[side]:
                one.ask_for(**fields)

    def happen(self, event: str, side: int, number: int) -> None:
        one, twins = self.regions[side][number], self.regions[1 - side]
        answers = [None if other in self.cut else twins[other].server() for other in NUMBERS]
        if event in ("read", "apply"):
            one.siblings = {other: Sibling(it.claim, it.mode) for other, it in enumerate(self.regions[side]) if it is not one}
        if event == "ask":
            one.answer = answers.pop(number) or SILENT
            one.other_twins = answers
        elif event == "step":
            one.step(one.answer)
        elif event == "apply":
            one.apply(answers[number] or SILENT)
        elif event == "receive" and answers[number]:
            one.receive(twins[number])
        elif event == "write" and one.writes:
            one.records.append(len(self.acknowledged[number]))
            self.acknowledged[number].append(one.records[-1])
        elif event == "crash":
            one.writes = False
        elif event == "cut":
            self.cut.add(number)
        elif event == "mend":
            self.cut.discard(number)

    def anything(self, chance: random.Random) -> None:
        events = {"ask": 20, "read": 20, "step": 25, "apply": 15, "receive": 15, "write": 6, "cut": 1, "mend": 4, "crash": 0.3}
        self.happen(chance.choices(list(events), list(events.values()))[0], chance.randrange(2), chance.choice(NUMBERS))

    def settle(self, rounds: int = 12) -> None:
        for _ in range(rounds):
            for side in (0, 1):
                for number in NUMBERS:
                    for event in ("ask", "read", "step", "apply", "receive"):
                        self.happen(event, side, number)

    def writers(self) -> list[int]:
        return [sum(one.writes for one in region) for region in self.regions]


class Seeded(unittest.TestCase):
    def test_one_region_always_has_every_write_and_the_last_request_comes_into_force(self) -> None:
        handovers = 0
        for seed in SEEDS:
            chance, world, side, term = random.Random(seed), World(), 0, 1
            for _ in range(1200):
                if chance.random() < 0.004:
                    side, term = 1 - side, term + 1
                if chance.random() < 0.15:
                    chance.choice(world.east + world.west).ask_for(primary=("east", "west")[side], term=term)
                world.anything(chance)
                has_all = [[one.records for one in region] == world.acknowledged for region in world.regions]
                self.assertTrue(any(has_all) and not all(world.writers()), seed)
                self.assertTrue(all(whole for whole, count in zip(has_all, world.writers()) if count), seed)
            handovers += len(world.west[0].history) > 1
            world.cut.clear()
            world.ask_for(0, 1, primary=("east", "west")[side], term=term)
            world.settle(20)
            self.assertEqual(world.writers()[side], 3, seed)
        self.assertGreater(handovers, len(SEEDS) // 4)

    def test_a_force_at_any_step_of_a_handover_takes_all_and_one_link_fences_all(self) -> None:
        for seed in SEEDS:
            chance, world = random.Random(seed), World()
            world.ask_for(0, 1, primary="west", term=2)
            for _ in range(chance.randrange(500)):
                world.anything(chance)
            world.cut, had = set(NUMBERS), [list(one.records) for one in world.west]
            world.ask_for(1, term=3, force_term=3)
            world.settle(3)
            self.assertEqual((world.writers()[1], [one.records for one in world.west]), (3, had), seed)
            world.cut.remove(chance.choice(NUMBERS))
            world.settle(3)
            self.assertEqual(world.writers(), [0, 3], seed)
            world.cut.clear()
            world.ask_for(0, term=3, discard_term=3)
            world.settle(3)
            self.assertEqual([(one.mode, one.records) for one in world.east], [(Mode.FOLLOWS, one) for one in had], seed)


class Refusals(unittest.TestCase):
    def test_a_force_while_any_twin_writes(self) -> None:
        for answering in NUMBERS:
            world = World()
            world.cut = set(NUMBERS) - {answering}
            world.ask_for(1, primary="west", term=2, force_term=2)
            world.settle()
            self.assertEqual(world.writers(), [3, 0])

    def test_a_handover_while_any_cluster_cannot_follow(self) -> None:
        for number in NUMBERS:
            for spoil in ({"unfit": "why"}, {"clusters": []}):
                world = World()
                twin = world.west[number]
                twin.claim = twin.claim and replace(twin.claim, **spoil)
                world.ask_for(0, 1, primary="west", term=2)
                world.settle()
                self.assertEqual(world.writers(), [3, 0], spoil)

    def test_a_copy_of_another_cluster(self) -> None:
        world = World()
        step = replace(world.west[1], system="", claim=None, mode=Mode.WRITES).step(world.east[2].server())
        self.assertEqual((step.claim, step.problem and step.problem.reason), (None, "WrongPeer"))

    def test_an_empty_cluster_where_cluster_0_follows_whatever_the_manifest_says(self) -> None:
        world = World()
        world.ask_for(0, 1, primary="west", term=2)
        self.assertEqual([may_initialize(region[1].view(SILENT)) for region in world.regions], [True, False])


if __name__ == "__main__":
    unittest.main()
