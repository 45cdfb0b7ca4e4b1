"""Which standbys may take over from an asynchronous primary that stops cleanly."""
import threading
import unittest
from types import SimpleNamespace
from typing import Any
from unittest import mock

from scalableapp import handover

LAST_LSN = 1000


class Store:
    """The part of Patroni's configuration store that a handover uses."""

    def __init__(self, standbys: list[str], switchover: bool) -> None:
        self.members = [SimpleNamespace(name=name, api_url="http://" + name) for name in ("pg-0", *standbys)]
        self.sync = SimpleNamespace(voters=standbys[:1], version=1, leader_matches=lambda name: name == "pg-0")
        self.failover = SimpleNamespace(version=1) if switchover else None
        self.voters_at_release: list[str] | None = None
        self.voters_while_stopping: list[str] | None = None

    def get_cluster(self) -> "Store":
        return self

    def write_sync_state(self, leader: str, names: list[str], quorum: int, version: int) -> bool:
        self.sync.voters = names
        return True

    def manual_failover(self, leader: str, candidate: str, version: int) -> None:
        self.failover = None

    def delete_leader(self, leader: Any, last_lsn: int | None = None) -> None:
        self.voters_at_release = self.sync.voters


def primary(positions: dict[str, int], commit: str = "local", switchover: bool = False) -> Any:
    """The first standby is the one that may take over."""
    class Ha:
        def __init__(self, patroni: Any) -> None:
            self.patroni, self.dcs = patroni, Store(list(positions), switchover)
            self.state_handler = SimpleNamespace(name="pg-0", latest_checkpoint_locations=lambda: (LAST_LSN, LAST_LSN))
            self.is_paused = lambda: False
            self.is_leader = self.is_synchronous_mode = lambda: True

        def fetch_nodes_statuses(self, members: list[Any]) -> list[Any]:
            return [self.fetch_node_status(member) for member in members]

        def fetch_node_status(self, member: Any) -> Any:
            return SimpleNamespace(member=member, wal_position=positions[member.name])

        def shutdown_fence(self) -> None:
            self.dcs.voters_while_stopping = self.dcs.sync.voters

        def shutdown(self) -> None:
            self.dcs.voters_while_stopping = self.dcs.sync.voters
            self.dcs.delete_leader(None, LAST_LSN)

    handover.guard(Ha)
    settings = {"postgresql": {"parameters": {"synchronous_commit": commit}}}
    return Ha(SimpleNamespace(config=SimpleNamespace(dynamic_configuration=settings)))


class Handover(unittest.TestCase):
    def test_nobody_may_take_over_until_the_last_wal_has_arrived(self) -> None:
        ha = primary({"pg-1": LAST_LSN})
        ha.shutdown()
        self.assertEqual((ha.dcs.voters_while_stopping, ha.dcs.voters_at_release), ([], ["pg-1"]))

    def test_a_switchover_to_a_standby_that_lacks_one_byte_is_called_off(self) -> None:
        ha = primary({"pg-1": LAST_LSN - 1}, switchover=True)
        ha.dcs.delete_leader(None, LAST_LSN)
        self.assertEqual((ha.dcs.voters_at_release, ha.dcs.failover), ([], None))

    def test_a_switchover_to_a_complete_standby_goes_on(self) -> None:
        ha = primary({"pg-1": LAST_LSN, "pg-2": 0}, switchover=True)
        ha.dcs.delete_leader(None, LAST_LSN)
        self.assertEqual(ha.dcs.voters_at_release, ["pg-1"])
        self.assertIsNotNone(ha.dcs.failover)

    def test_another_standby_that_has_everything_steps_in(self) -> None:
        ha = primary({"pg-1": 0, "pg-2": LAST_LSN})
        ha.shutdown()
        self.assertEqual(ha.dcs.voters_at_release, ["pg-2"])

    def test_a_stop_by_the_shutdown_guard_leaves_only_complete_standbys(self) -> None:
        for position, successors in ((LAST_LSN, ["pg-1"]), (LAST_LSN - 1, [])):
            ha = primary({"pg-1": position})
            ha.shutdown_fence()
            self.assertEqual((ha.dcs.voters_while_stopping, ha.dcs.sync.voters), ([], successors))

    def test_the_shutdown_guard_of_a_standby_changes_nothing(self) -> None:
        ha = primary({"pg-1": 0}, switchover=True)
        ha.state_handler.name = "pg-2"
        ha.shutdown_fence()
        self.assertEqual((ha.dcs.sync.voters, bool(ha.dcs.failover)), (["pg-1"], True))

    def test_the_shutdown_guard_does_not_wait_for_a_store_that_hangs(self) -> None:
        ha = primary({"pg-1": LAST_LSN})
        ha.dcs.get_cluster = threading.Event().wait
        with mock.patch.object(handover, "FENCE_SECONDS", 0):
            ha.shutdown_fence()
        self.assertIsNotNone(ha.dcs.voters_while_stopping)

    def test_a_crash_is_left_to_the_bound_on_lag(self) -> None:
        ha = primary({"pg-1": LAST_LSN - 1})
        ha.dcs.delete_leader(None)
        self.assertEqual(ha.dcs.voters_at_release, ["pg-1"])

    def test_a_synchronous_standby_has_every_acknowledged_commit_anyway(self) -> None:
        ha = primary({"pg-1": LAST_LSN - 1}, commit="on")
        ha.shutdown()
        self.assertEqual((ha.dcs.voters_while_stopping, ha.dcs.voters_at_release), (["pg-1"], ["pg-1"]))


unittest.main(buffer=True)
