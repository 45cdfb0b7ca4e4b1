"""When a standby serves reads, when it clones the primary again, and when a login problem is published."""
import socket
import subprocess
import sys
import unittest
from types import SimpleNamespace
from unittest import mock

sys.modules["psycopg2"] = mock.MagicMock()  # only the bundle has it; the e2e tests cover the queries

from scalableapp import agent, login_check, standby  # noqa: E402

MIB = 1 << 20


def after(*seconds: tuple[int, int | None]) -> standby.Progress:
    """Each second: the MiB that the standby has received and replayed, and those of the primary."""
    progress = standby.Progress()
    for now, (received, primary) in enumerate(seconds):
        progress.update(now, received * MIB, received * MIB, primary and primary * MIB)
    return progress


class Standby(unittest.TestCase):
    def test_an_old_volume_never_serves_and_is_found_stalled(self) -> None:
        self.assertFalse(after((1, 400)).serves)
        self.assertTrue(after(*[(1, 400)] * 13).stalled)

    def test_it_serves_once_it_has_caught_up_with_a_busy_primary(self) -> None:
        self.assertFalse(after((1, 100), (50, 110), (99, 120)).serves)
        self.assertTrue(after((1, 100), (50, 110), (101, 120)).serves)

    def test_it_stops_serving_when_it_stalls_and_has_to_catch_up_again(self) -> None:
        stall = [(5, 5), *[(5, 90)] * 13]
        self.assertTrue(after(*stall[:-1]).serves)
        self.assertFalse(after(*stall).serves)
        self.assertFalse(after(*stall, (5, None)).serves)
        self.assertFalse(after(*stall, (50, 90)).serves)
        self.assertTrue(after(*stall, (50, 90), (90, 90)).serves)

    def test_reads_go_on_with_an_idle_or_a_lost_primary(self) -> None:
        self.assertTrue(after(*[(5, 5)] * 60).serves)
        self.assertTrue(after((5, 5), *[(5, 6)] * 10, *[(5, None)] * 60).serves)
        self.assertTrue(after((5, None)).serves)

    def test_it_waits_for_wal_also_while_it_connects(self) -> None:
        for event, waits in (("Timeout/RecoveryRetrieveRetryInterval", True), ("Activity/RecoveryWalStream", True), ("IO/WALRead", False)):
            with mock.patch.object(standby, "replay_waits_for", return_value=event):
                self.assertEqual(standby.waits_for_wal(None), waits)

    def test_it_is_cloned_only_when_the_primary_says_that_the_wal_is_gone(self) -> None:
        for waits, removed, clones in ((True, True, 1), (True, False, 0), (False, True, 0)):
            ha = mock.MagicMock()
            ha.state_handler.state, ha.state_handler.role = "running", "replica"
            ha.cluster.is_unlocked.return_value = False
            ha.reinitialize.return_value = None
            member = agent.Agent()
            member.progress = after(*[(1, 400)] * 13)
            with mock.patch.multiple(standby, waits_for_wal=mock.Mock(return_value=waits),
                                     wal_is_removed=mock.Mock(return_value=removed)):
                member.check(ha, 1)
                member.check(ha, 2)
            self.assertEqual(ha.reinitialize.call_count, clones)


class Replay(unittest.TestCase):
    def after(self, *seconds: tuple[int, int], yields: bool = False) -> tuple[bool, int | None]:
        """Each second: the bytes that the standby has received, and those that it has replayed."""
        replay = standby.Replay()
        replay.yields_to_query = yields
        for now, positions in enumerate(seconds):
            replay.update(now, *positions)
        return replay.stalled, replay.coarse_lag()

    def test_one_commit_that_is_not_replayed_is_a_stall_until_the_standby_has_caught_up(self) -> None:
        stall = [(200, 100)] * 16
        self.assertEqual(self.after(*stall[1:]), (False, None))
        self.assertEqual(self.after(*stall, (300, 150)), (True, None))
        self.assertEqual(self.after(*stall, (300, 200)), (False, None))

    def test_idleness_and_half_a_record_are_no_lag(self) -> None:
        self.assertEqual(self.after(*[(100, 100)] * 99), (False, None))
        self.assertEqual(self.after(*[(8192, 8000)] * 99), (False, None))

    def test_a_slow_replay_and_a_wait_for_a_query_are_only_lag(self) -> None:
        self.assertEqual(self.after(*[(999, second) for second in range(99)]), (False, 60))
        self.assertEqual(self.after(*[(200, 100)] * 300, yields=True), (False, 240))

    def test_one_long_record_is_no_stall_while_the_process_works(self) -> None:
        for ticks, stalled in ((range(99), False), ([7] * 99, True)):
            ha, member = mock.MagicMock(), agent.Agent()
            with mock.patch.multiple(standby, yields_to_query=lambda _: False, replay_cpu_ticks=mock.Mock(side_effect=ticks)):
                for now in range(30):
                    member.replay.update(now, 200, 100)
                    member.check(ha, now)
            self.assertEqual(member.replay.stalled, stalled)

    def test_work_is_read_from_the_kernel(self) -> None:
        server = mock.MagicMock()
        program = "import sys, time\nwhile time.process_time() < 0.1: pass\nprint(flush=True)\nsys.stdin.read()"
        with subprocess.Popen([sys.executable, "-c", program], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as busy:
            assert busy.stdout and busy.stdout.readline()
            server.connection_pool.get().query.return_value = [(busy.pid,)]
            self.assertIn(standby.replay_cpu_ticks(server), range(5, 100))
        self.assertIsNone(standby.replay_cpu_ticks(server))


class Login(unittest.TestCase):
    def test_a_problem_is_published_when_it_lasts(self) -> None:
        ha = SimpleNamespace(state_handler=SimpleNamespace(state="running", role="primary", bootstrapping=False))
        member, published = agent.Agent(), []
        results = ["LoginFailed", "Works", "DatabaseMissing", "DatabaseMissing", "Works"]
        with mock.patch.object(login_check, "check", side_effect=results):
            for turn in range(len(results)):
                member.check(ha, turn * 10)
                published.append(member.tags().login)
        self.assertEqual(published, ["Checking", "Works", "Works", "DatabaseMissing", "Works"])

    def test_a_query_that_hangs_has_timed_out(self) -> None:
        client, server = socket.socketpair()

        def execute(_: str) -> None:
            client.recv(1)
            raise ConnectionError("server closed the connection unexpectedly")

        connection = SimpleNamespace(fileno=client.fileno, cursor=lambda: SimpleNamespace(execute=execute))
        with client, server, mock.patch.object(login_check, "TIMEOUT_SECONDS", 0.01), \
                mock.patch.object(login_check.psycopg2, "Error", ConnectionError):
            client.settimeout(10)
            self.assertEqual(login_check.query(connection), "LoginTimedOut")

    def test_an_error_becomes_a_fixed_word(self) -> None:
        self.assertEqual(login_check.classify("FATAL:  sorry, too many clients already"), "TooManyConnections")
        self.assertEqual(login_check.classify("port 5432 failed: timeout expired"), "LoginTimedOut")
        self.assertEqual(login_check.classify("FATAL:  the database system is shutting down"), "NotChecked")


unittest.main(buffer=True)
