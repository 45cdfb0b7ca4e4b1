"""When the preStop hook of a database member asks for a switchover, and when it gives up."""
import json
import unittest
from unittest import mock

from scalableapp import leave


class Patroni:
    """A member that refuses switchovers for some seconds, and the clock."""

    def __init__(self, primary: bool = True, standbys: int = 1, refuses_for: float = 0, refusal: int = 412) -> None:
        self.refusal = refusal
        self.primary, self.standbys, self.refuses_for = primary, standbys, refuses_for
        self.now, self.switchovers = 0.0, 0

    def sleep(self, seconds: float) -> None:
        self.now += seconds

    def ask(self, method: str, path: str, body: dict[str, str] | None = None) -> tuple[int, str]:
        if (method, path) == ("GET", "/primary"):
            member = {"replication": [{"state": "streaming"}] * self.standbys} if self.standbys else {}
            return 200 if self.primary else 503, json.dumps(member)
        assert (method, path, body) == ("POST", "/switchover", {"leader": "shop-pg-0"})
        self.switchovers += 1
        self.primary = self.standbys == 0 or self.now < self.refuses_for
        return self.refusal if self.primary else 200, ""


def after_hook(patroni: Patroni) -> Patroni:
    with mock.patch.multiple(leave, ask=patroni.ask, time=patroni):
        leave.hand_over("shop-pg-0")
    return patroni


class Leave(unittest.TestCase):
    def test_a_standby_asks_for_nothing(self) -> None:
        self.assertEqual(after_hook(Patroni(primary=False)).switchovers, 0)

    def test_the_primary_hands_over_at_once(self) -> None:
        patroni = after_hook(Patroni())
        self.assertEqual((patroni.primary, patroni.switchovers, patroni.now), (False, 1, 0))

    def test_it_waits_for_a_standby_that_is_not_synchronous_yet(self) -> None:
        self.assertFalse(after_hook(Patroni(refuses_for=3)).primary)

    def test_it_waits_for_a_switchover_that_another_caller_has_begun(self) -> None:
        self.assertFalse(after_hook(Patroni(refuses_for=200, refusal=409)).primary)

    def test_it_does_not_wait_without_a_standby(self) -> None:
        self.assertEqual(after_hook(Patroni(standbys=0)).now, 0)

    def test_it_gives_up_within_the_grace_period(self) -> None:
        patroni = after_hook(Patroni(refuses_for=3600))
        self.assertEqual((patroni.primary, patroni.now), (True, leave.RETRY_SECONDS))


unittest.main(buffer=True)
