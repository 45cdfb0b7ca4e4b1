"""Which samples make a primary faulty or a standby slow, and which must not."""
import dataclasses
import unittest
from collections.abc import Callable
from typing import Any

from scalableapp.primary_health import Health, Sample, Sender, is_outvoted


def senders(second: int, synchronous: int = 0, other: int = 0) -> dict[str, Sender]:
    return {"a": Sender(synchronous, str(second), True, synchronous), "b": Sender(other, str(second), False, other)}


def after(seconds: int, change: Callable[[int], dict[str, Any]], every: int = 1, **signs: bool) -> Health:
    """change: how each second's sample differs from that of an idle primary."""
    health = Health()
    for second in range(0, seconds + 1, every):
        health.update(second, dataclasses.replace(Sample(0, 0, 0, 0, 0, True, senders(second)), **change(second)), **signs)
    return health


class Primary(unittest.TestCase):
    def test_a_stall_is_reported_before_it_is_acted_on(self) -> None:
        found = [after(seconds, lambda _: {"waiting_for_wal": 1}) for seconds in (7, 8, 15)]
        self.assertEqual([(one.fault(), one.is_overdue()) for one in found],
                         [(None, False), ("CommitsStalled", False), ("CommitsStalled", True)])

    def test_an_idle_or_a_slow_disk_is_no_stall(self) -> None:
        self.assertIsNone(after(60, lambda _: {}).fault())
        for position in ("flushed", "written"):
            self.assertIsNone(after(62, lambda second: {"waiting_for_wal": 90, position: second // 7}).fault())

    def test_time_without_cpu_does_not_count(self) -> None:
        self.assertIsNone(after(60, lambda _: {"waiting_for_wal": 1}, every=30).fault())

    def test_commits_that_wait_for_standbys_count_only_if_the_senders_hang(self) -> None:
        self.assertIsNone(after(60, lambda _: {"waiting_for_standby": 5}).fault())
        self.assertIsNone(after(60, lambda _: {"waiting_for_standby": 5, "senders": {}}).fault())
        self.assertEqual(after(60, lambda _: {"waiting_for_standby": 5, "senders": senders(0)}).fault(), "CommitsStalled")

    def test_silent_senders_get_as_long_as_their_timeout(self) -> None:
        silent = {"waiting_for_standby": 5, "senders": senders(0)}
        self.assertEqual(after(15, lambda _: silent).fault(), "CommitsStalled")
        self.assertEqual([after(seconds, lambda _: {**silent, "senders_are_patient": True}).fault() for seconds in (15, 30)],
                         [None, "CommitsStalled"])

    def test_connections_do_not_hang_while_others_get_through(self) -> None:
        self.assertEqual(after(60, lambda _: {}, connections_hang=True).fault(), "ConnectionsHang")
        self.assertIsNone(after(60, lambda second: {"newest_session": second // 3}, connections_hang=True).fault())

    def test_isolation_needs_two_witnesses_that_reach_each_other(self) -> None:
        self.assertTrue(is_outvoted("p", {"a": ["p"], "b": ["p"]}))
        for unreachable in ({"a": ["p"]}, {"a": ["p"], "b": []}, {"a": ["p", "b"], "b": ["p", "a"]}):
            self.assertFalse(is_outvoted("p", unreachable))
        self.assertIsNone(after(60, lambda _: {}, outvoted=True).fault())
        self.assertEqual(after(60, lambda _: {"senders": {}}, outvoted=True).fault(), "PrimaryIsolated")


class SynchronousStandby(unittest.TestCase):
    def slow(self, seconds: int, lag: Callable[[int], tuple[int, int]], waiting: int = 1) -> str | None:
        return after(seconds, lambda second: {"waiting_for_standby": waiting,
                                              "senders": senders(second, *(second - one for one in lag(second)))}).slow_standby

    def test_it_is_slow_only_if_it_delays_commits_and_another_would_not(self) -> None:
        self.assertEqual(self.slow(10, lambda _: (2, 0)), "a")
        self.assertIsNone(self.slow(60, lambda _: (2, 0), waiting=0))
        self.assertIsNone(self.slow(60, lambda _: (5, 5)))
        self.assertIsNone(self.slow(60, lambda _: (0, 5)))
        self.assertIsNone(self.slow(600, lambda second: (2 * (second % 10 == 0), 0)))

    def test_it_is_avoided_until_it_has_kept_up_for_a_minute(self) -> None:
        self.assertEqual([self.slow(seconds, lambda second: (2 * (second < 100), 0)) for seconds in (150, 170)], ["a", None])


class Replay(unittest.TestCase):
    def health(self, seconds: int, *speeds: int) -> Health:
        """The primary writes 10 MiB a second. speeds: of the replay on the synchronous standby and on the other one."""
        def sender(second: int, speed: int, is_synchronous: bool) -> Sender:
            return Sender(10 * second << 20, str(second), is_synchronous, speed * second << 20)

        return after(seconds, lambda second: {"senders": {"a": sender(second, speeds[0], True), "b": sender(second, speeds[1], False)}})

    def test_the_role_moves_only_to_a_standby_that_is_current(self) -> None:
        self.assertEqual([self.health(60, *speeds).lagging_standby for speeds in ((1, 10), (10, 1), (1, 2), (10, 10))],
                         ["a", None, None, None])
        self.assertIsNone(self.health(60, 1, 10).slow_standby, "that would be a warning")

    def test_streams_get_patient_only_if_no_standby_is_current(self) -> None:
        self.assertEqual([self.health(20, *speeds).all_replays_behind for speeds in ((1, 2), (1, 10), (10, 10))], [True, False, False])


unittest.main()
