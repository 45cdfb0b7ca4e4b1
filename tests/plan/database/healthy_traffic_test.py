"""Seeded hours of a healthy database, on a simulated clock. The members must do what they would do without their checks: nothing."""
import random
import sys
import unittest
from unittest import mock

sys.modules["psycopg2"] = mock.MagicMock()  # only the bundle has it

from scalableapp import primary_health, standby  # noqa: E402

MIB = 1 << 20
HOUR = 3600
# The share of seconds with a commit, and the mean WAL of such a second.
TRAFFIC = {"few visitors": (0.01, 500), "steady": (1.0, MIB), "heavy": (1.0, 30 * MIB), "bulk loads": (0.005, 400 * MIB)}


class Disk:
    """Follows a WAL position at a varying speed, and pauses for a few seconds several times an hour, as in a checkpoint."""

    def __init__(self, chance: random.Random, hangs: bool) -> None:
        self.position = MIB
        self._chance, self._hangs = chance, hangs
        self._pause_at = chance.randrange(600)

    def follow(self, now: int, position: int) -> None:
        if now >= self._pause_at + 3:
            self._pause_at = now + self._chance.randrange(60, 600)
        if now < self._pause_at and not (self._hangs and now > 60):
            self.position = min(position, self.position + self._chance.randrange(80, 125) * MIB)


class Standby:
    def __init__(self, name: str, chance: random.Random, hangs: str) -> None:
        self.name, self._chance = name, chance
        self.received, self.replayed = Disk(chance, hangs == name), Disk(chance, hangs == "replay")
        self._progress, self._replay = standby.Progress(), standby.Replay()
        self._report_at, self._yielded_at = chance.randrange(900), -HOUR

    def has_lagged_lately(self, now: int) -> bool:
        return now - self._yielded_at < 60

    def alarms_after(self, now: int, flushed: int) -> set[str]:
        self.received.follow(now, flushed)
        # A long report holds the replay until max_standby_streaming_delay cancels it.
        if now >= self._report_at + 30:
            self._report_at = now + self._chance.randrange(120, 900)
        self._replay.yields_to_query = now >= self._report_at
        if self._replay.yields_to_query:
            self._yielded_at = now
        else:
            self.replayed.follow(now, self.received.position)
        self._progress.update(now, self.received.position, self.replayed.position, flushed)
        self._replay.update(now, self.received.position, self.replayed.position)
        signs = {"serves no reads": now > 60 and not self._progress.serves, "replay stalled": self._replay.stalled,
                 "replay lags": self._replay.coarse_lag()}
        return {sign for sign, is_present in signs.items() if is_present}


def alarms_in_an_hour(traffic: str, seed: int, hangs: str = "") -> set[str]:
    chance = random.Random(seed)
    share, mean = TRAFFIC[traffic]
    health, disk = primary_health.Health(), Disk(chance, hangs == "primary")
    standbys = [Standby(name, chance, hangs) for name in ("synchronous", "other")]
    inserted, alarms, was_lagging = MIB, set(), False
    for now in range(HOUR):
        if chance.random() < share:
            inserted += int(chance.expovariate(1 / mean))
        disk.follow(now, inserted)
        for one in standbys:
            alarms |= one.alarms_after(now, disk.position)
        senders = {one.name: primary_health.Sender(one.received.position, str(now), one is standbys[0], one.replayed.position)
                   for one in standbys}
        health.update(now, primary_health.Sample(
            written=disk.position, flushed=disk.position, waiting_for_wal=int(disk.position < inserted), newest_session=0,
            waiting_for_standby=int(standbys[0].received.position < disk.position), commits_wait=True, senders=senders))
        alarms |= {sign for sign in (health.fault(), health.slow_standby and "standby swapped") if sign}
        # The role leaves a standby whose report holds its replay, which no client notices. A pause of its disk is no reason.
        if health.lagging_standby and not was_lagging and not standbys[0].has_lagged_lately(now):
            alarms.add("standby swapped for its replay")
        was_lagging = bool(health.lagging_standby)
    return alarms


class HealthyTraffic(unittest.TestCase):
    def test_no_member_acts_or_warns(self) -> None:
        for traffic in TRAFFIC:
            with self.subTest(traffic):
                self.assertEqual({seed: found for seed in range(3) if (found := alarms_in_an_hour(traffic, seed))}, {})

    def test_the_same_hour_with_a_fault_raises_each_alarm(self) -> None:
        self.assertEqual(alarms_in_an_hour("steady", 0, hangs="primary"), {"CommitsStalled"})
        self.assertEqual(alarms_in_an_hour("steady", 0, hangs="synchronous"), {"standby swapped", "serves no reads"})
        self.assertEqual(alarms_in_an_hour("steady", 0, hangs="replay"), {"replay stalled", "replay lags"})


unittest.main()
