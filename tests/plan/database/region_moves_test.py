"""The real steps of moves and of their repair, on clusters that are only their records. Each has a twin that is behind by a seeded
number of commits. After every commit, the twins are promoted as they are."""
import contextlib
import os
import random
import sys
import types
import unittest
from collections.abc import Callable
from dataclasses import replace
from typing import Any
from unittest import mock


class Anything:
    """For all that only a server could do. A MagicMock would record every call."""

    def __getattr__(self, _: str) -> "Anything":
        return self

    def __call__(self, *_: Any, **__: Any) -> "Anything":
        return self

    __enter__ = __sub__ = __call__

    def __exit__(self, *_: Any) -> None:
        pass


NOTHING: Any = Anything()
sys.modules["psycopg2"] = mock.MagicMock(Error=ArithmeticError, errors=mock.Mock(
    OperationalError=ArithmeticError, LockNotAvailable=ArithmeticError, QueryCanceled=ArithmeticError))

from scalableapp.mover import Problem  # noqa: E402
from scalableapp.shards import copies, records, repair, transfer, twins  # noqa: E402
from scalableapp.shards.clusters import Clusters  # noqa: E402
from scalableapp.shards.records import Record  # noqa: E402

SEEDS = range(int(os.environ.get("SEEDS", "100")))
SETTINGS: Any = types.SimpleNamespace(backups=False, two_regions=True)
NAMES = ["shard_0", "shard_1"]


class Cluster(Anything):
    def __init__(self, number: int, rows: list[Record], on_commit: Callable[[], None]) -> None:
        self.number, self.commits, self.crossed, self.is_linked, self._on_commit = number, [rows], 0, False, on_commit

    def read(self) -> tuple[dict[str, Any], list[Record]]:
        return {}, self.commits[-1]

    def forget(self, record: Record, *instead: Record) -> None:
        self.commits.append([*(one for one in self.commits[-1] if (one.name, one.epoch) != (record.name, record.epoch)), *instead])
        self._on_commit()

    def store(self, record: Record) -> None:
        self.forget(record, record)

    def flush(self) -> str:
        return "0/1"

    def has_crossed(self, *_: Any) -> bool:
        self.crossed = len(self.commits) - 1 if self.is_linked else self.crossed
        return self.is_linked


def region_of(clusters: list[Any]) -> Clusters:
    region = Clusters(exclusive=False)
    region.reachable = dict(enumerate(clusters))
    region.records = [record for one in clusters for record in one.read()[1]]
    return region


def repaired(clusters: list[Cluster]) -> Clusters:
    while repair.repair_records(region_of(clusters), SETTINGS):
        pass
    return region_of(clusters)


def open_copies(region: Clusters) -> list[str]:
    return sorted(one.name for one in region.records if one.state in (records.ACTIVE, records.UNSPLIT))


def give_up_on_problem(_step: str, problem: str) -> None:
    if problem:
        raise transfer.Interrupted


class ForcedFailover(unittest.TestCase):
    def setUp(self) -> None:
        steps = ("_check", "_subscribe", "_await_copy", "_progress", "_catches_up", "_fence", "_check_unchanged", "_copy_sequences",
                 "_finish_copy")
        for owner, names in ((transfer.Transfer, steps), (copies, ("access", "split", "end_replication", "copy_settings")),
                             (transfer, ("split", "contents", "catalog", "poolers", "within", "await_standbys", "restrictions")),
                             (repair, ("split",)), (transfer.schema, ("Baseline",)), (copies.sql, ("run",))):
            self.enterContext(mock.patch.multiple(owner, **dict.fromkeys(names, NOTHING)))
        self.enterContext(mock.patch.object(copies.sql, "rows", lambda *_: []))
        self.enterContext(mock.patch.object(twins, "has_crossed", Cluster.has_crossed))
        self.enterContext(mock.patch.object(transfer.Transfer, "_compare", lambda *_: ["orders"] * (self.chance.random() < 0.2)))

    def fail_over(self) -> None:
        for one in self.east:
            one.is_linked = self.chance.random() < (0.95 if one.is_linked else 0.2)
            if one.is_linked and self.chance.random() < 0.3:
                one.crossed = self.chance.randrange(one.crossed, len(one.commits))
        west = [Cluster(one.number, one.commits[one.crossed], lambda: None) for one in self.east]
        at_once = open_copies(region_of(west))
        self.assertEqual(at_once, sorted(set(at_once)), "two writers")
        self.assertEqual(open_copies(repaired(west)), NAMES, "a lost shard")

    def move_about(self, seed: int) -> int:
        """Odd seeds begin with a split. Returns the number of moves."""
        self.chance, moves = random.Random(seed), 0
        first = [Record(0, name, *((0, records.UNSPLIT) if seed % 2 else (1, records.ACTIVE))) for name in NAMES]
        self.east = [Cluster(number, rows, self.fail_over) for number, rows in enumerate((first, [], []))]
        for _ in range(30):
            self.fail_over()
            for kept in (one for one in region_of(self.east).records if one.state == records.KEPT):  # as `shards discard` does
                self.east[kept.cluster].store(replace(kept, state=records.COMPARED, note=repair.DISCARDED))
            region = repaired(self.east)
            record = records.locate(region.records)[self.chance.choice(NAMES)]
            target = self.chance.choice([number for number in range(3) if record.is_in_app or number != record.cluster])
            with contextlib.suppress(Problem, transfer.Interrupted):
                transfer.Transfer(region, record, target, transfer.Supervisor(give_up_on_problem, list, lambda: True)).run(NOTHING)
                moves += 1
        return moves

    def test_every_shard_has_one_writer(self) -> None:
        moves = 0
        for seed in SEEDS:
            with self.subTest(seed):
                moves += self.move_about(seed)
        self.assertGreater(moves, 3 * len(SEEDS))

    def test_the_model_finds_a_missing_wait(self) -> None:
        for owner, name, fault in ((repair, "may_release", "a lost shard"), (transfer.Transfer, "_await_other_region", "a lost shard"),
                                   (transfer.Transfer, "_await_fence_in_other_region", "two writers")):
            with self.subTest(name), mock.patch.object(owner, name, NOTHING), self.assertRaisesRegex(AssertionError, fault):
                for seed in SEEDS:
                    self.move_about(seed)


if __name__ == "__main__":
    unittest.main()
