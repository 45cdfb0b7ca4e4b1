"""Members that run and do no work, under a ledger of acknowledged writes; and trouble that must not be taken for that."""
import contextlib
import itertools
import os
import pathlib
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from typing import Any

import member_lab
from lab import Pod, eventually, sh
from member_lab import PASSWORD, Member
from scalableapp import primary_health

# These tests are about the members' own timers, so a scene that must cause nothing outlasts the longest of them.
SCENE_SECONDS = max(limit for _, limit in primary_health.LIMITS.values()) + 5
FLUSH_OFTEN = "DO $$ BEGIN LOOP INSERT INTO filler DEFAULT VALUES; COMMIT; END LOOP; END $$"


def send(process: int, number: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.kill(process, number)


class Session:
    """A superuser's, which goes on working when no new connection does."""

    def __init__(self, member: Member) -> None:
        self._client = member.session(f"host={member.folder} user=postgres dbname=app", "SET synchronous_commit = local;")
        member.lab.addCleanup(self.close)
        self.process = int(self.ask("SELECT pg_backend_pid()"))

    def begin(self, statement: str) -> None:
        assert self._client.stdin
        self._client.stdin.write(statement.encode() + b";\n")
        self._client.stdin.flush()

    def ask(self, query: str) -> str:
        assert self._client.stdout
        self.begin(query)
        return self._client.stdout.readline().decode().strip()

    def close(self) -> None:
        if self._client.returncode is None:
            self._client.kill()
            self._client.communicate()


class Disk:
    """Stops a backend inside its flush of the WAL. It then holds the lock that every commit needs, as on a stalled volume."""

    def __init__(self, member: Member) -> None:
        self._writer, self._observer = Session(member), Session(member)
        self._writer.begin(FLUSH_OFTEN)

    def stall(self) -> None:
        process = self._writer.process
        deadline = time.monotonic() + 120
        while time.monotonic() < deadline:
            send(process, signal.SIGCONT)
            time.sleep(0.003)
            send(process, signal.SIGSTOP)
            while ") T " not in pathlib.Path(f"/proc/{process}/stat").read_text():
                time.sleep(0.001)
            # Stopped elsewhere, it may hold a lock that the observer needs. The first field is -1 outside of a system call.
            if not pathlib.Path(f"/proc/{process}/syscall").read_text().startswith("-1") and self._observer.ask(
                    f"SELECT lower(wait_event) FROM pg_stat_get_activity({process})") == "walsync":
                return
        raise AssertionError("the writer was never stopped in its flush")

    def recover(self) -> None:
        send(self._writer.process, signal.SIGINT)
        send(self._writer.process, signal.SIGCONT)


class Gray(member_lab.MemberLab):
    def begin(self, **database: Any) -> list[Member]:
        members = self.start_members(**database)
        members[0].sql("SET ROLE app", "CREATE TABLE ledger (number int PRIMARY KEY)", "CREATE TABLE filler (content text)")
        self.client = Pod(self, "client")
        with open(self.client.path("acknowledged"), "wb") as out:
            self.ledger = self.start(self.python, "-I", os.path.join(os.path.dirname(__file__), "gray_ledger.py"),
                                     ",".join(one.address for one in members), PASSWORD, stdout=out)
        self.await_writes()
        return members

    def acknowledged(self) -> dict[str, float]:
        return {number: float(at) for number, at in map(str.split, self.client.read("acknowledged").split("\n")[:-1])}

    def await_writes(self) -> None:
        before = len(self.acknowledged())
        eventually("writes are acknowledged", lambda: len(self.acknowledged()) >= before + 10)

    def tag(self, member: Member, name: str) -> Any:
        return self.published(member).get("tags", {}).get(name)

    def await_tag(self, member: Member, name: str, value: Any) -> None:
        began = time.monotonic()
        eventually(f"{member.name} has {name} = {value}", lambda: self.tag(member, name) == value)
        print(f"{name} = {value} after {time.monotonic() - began:.1f} s", file=sys.__stdout__, flush=True)

    def expect_takeover(self, successor: Member) -> None:
        eventually(successor.name + " leads", lambda: self.leader() is successor)
        self.await_writes()
        rows = self.acknowledged()
        self.assertEqual(rows.keys() - set(successor.sql("SELECT number FROM ledger").split()), set())
        gap = max(later - earlier for earlier, later in itertools.pairwise(sorted(rows.values())))
        print(f"{len(rows)} acknowledged writes are kept; the longest pause was {gap:.1f} s", file=sys.__stdout__, flush=True)

    def expect_leading(self, primary: Member, step: Callable[[], Any] = lambda: time.sleep(1), seconds: float = SCENE_SECONDS) -> None:
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            step()
            self.assertIs(self.leader(), primary)
        self.assertNotIn("killing PostgreSQL", primary.read("log"))

    def isolate(self, member: Member) -> None:
        """From members and clients. The API server is on 127.0.0.1."""
        sh("nft", "-f", "-", input=f"""table ip gray {{
            chain out {{
                type filter hook output priority 0
                meta skgid != {member.group} ip daddr {member.address} drop
                meta skgid {member.group} ip daddr != {{ 127.0.0.1, {member.address} }} drop
            }}
        }}\n""")
        self.addCleanup(self.reconnect)

    def reconnect(self) -> None:
        sh("nft", "flush table ip gray")


class Stalled(Gray):
    def test_the_synchronous_standby_takes_over_with_every_acknowledged_write(self) -> None:
        primary, synchronous, _ = self.begin()
        Disk(primary).stall()
        self.await_tag(primary, "fault", {"reason": "CommitsStalled"})
        self.expect_takeover(synchronous)
        self.assertEqual(eventually("it is named", lambda: self.tag(synchronous, "steppedDown"))["member"], primary.name)


class StalledTwice(Gray):
    def test_the_second_time_needs_a_switchover(self) -> None:
        first, second = self.begin(replicas=1)
        Disk(first).stall()
        self.expect_takeover(second)
        self.await_whole()
        Disk(second).stall()
        self.await_tag(second, "fault", {"reason": "CommitsStalled", "heldBy": "RateLimit"})
        self.expect_leading(second)
        second.status_of("/switchover", {"leader": second.name})
        self.expect_takeover(first)


class Switchover(Gray):
    def test_it_does_not_wait_for_a_checkpoint_that_hangs(self) -> None:
        primary, synchronous, _ = self.begin()
        Disk(primary).stall()
        primary.status_of("/switchover", {"leader": primary.name})
        self.expect_takeover(synchronous)
        self.await_whole()
        self.assertIsNone(self.tag(synchronous, "steppedDown"), "it was the automatic failover")


class WithoutSafeStandby(Gray):
    def test_an_asynchronous_primary_gives_way_only_to_a_forced_promotion(self) -> None:
        primary, standby = self.begin(replicas=1, durability="Asynchronous")
        Disk(primary).stall()
        self.await_tag(primary, "fault", {"reason": "CommitsStalled", "heldBy": "Asynchronous"})
        self.expect_leading(primary)
        standby.status_of("/failover", {"candidate": standby.name})
        self.expect_takeover(standby)

    def test_a_single_member_reports_the_stall_until_it_ends(self) -> None:
        primary, = self.begin(replicas=0)
        disk = Disk(primary)
        disk.stall()
        self.await_tag(primary, "fault", {"reason": "CommitsStalled", "heldBy": "Asynchronous"})
        self.expect_leading(primary)
        disk.recover()
        self.await_tag(primary, "fault", None)
        self.await_writes()

    def test_a_standby_that_has_missed_commits_does_not_take_over(self) -> None:
        primary, standby = self.begin(replicas=1)
        send(standby.process("walreceiver"), signal.SIGSTOP)
        self.await_writes()
        Disk(primary).stall()
        self.await_tag(primary, "fault", {"reason": "CommitsStalled", "heldBy": "NoSafeStandby"})
        self.expect_leading(primary)


class Isolated(Gray):
    def test_a_primary_that_two_standbys_cannot_reach_steps_down(self) -> None:
        primary, synchronous, _ = self.begin()
        self.isolate(primary)
        self.await_tag(primary, "fault", {"reason": "PrimaryIsolated"})
        self.expect_takeover(synchronous)
        self.reconnect()
        self.await_whole()

    def test_one_standby_alone_takes_over_only_on_request(self) -> None:
        primary, standby = self.begin(replicas=1)
        self.isolate(primary)
        self.await_tag(standby, "unreachable", [primary.name])
        self.expect_leading(primary)
        standby.status_of("/failover", {"candidate": standby.name})
        eventually("it leads", lambda: self.leader() is standby)
        self.await_writes()


class HungProcesses(Gray):
    def test_a_primary_that_answers_no_new_connection_steps_down(self) -> None:
        primary, standby = self.begin(replicas=1)
        send(int(primary.read("pgdata/postmaster.pid").split()[0]), signal.SIGSTOP)
        self.await_tag(primary, "fault", {"reason": "ConnectionsHang"})
        self.expect_takeover(standby)

    def test_a_primary_that_sends_no_wal_steps_down(self) -> None:
        primary, standby = self.begin(replicas=1)
        send(primary.process("walsender"), signal.SIGSTOP)
        self.await_tag(primary, "fault", {"reason": "CommitsStalled"})
        self.expect_takeover(standby)


class Standbys(Gray):
    def test_a_slow_synchronous_standby_is_swapped(self) -> None:
        primary, slow, other = self.begin()
        receiver = slow.process("walreceiver")
        self.start("sh", "-c", f"while kill -STOP {receiver}; do sleep 1; kill -CONT {receiver}; sleep 0.02; done")
        self.await_tag(primary, "slowStandby", slow.name)
        eventually("the other is synchronous", lambda: self.synchronous() is other)
        Disk(primary).stall()
        self.expect_takeover(other)

    def test_a_synchronous_standby_that_loses_packets_is_swapped(self) -> None:
        primary, lossy, other = self.begin()
        sh("nft", "-f", "-", input=f"""table ip gray {{
            chain out {{ type filter hook output priority 0; meta skgid {lossy.group} ip daddr {primary.address} ct mark set 1; }}
            chain in {{ type filter hook input priority 0; ct mark 1 numgen random mod 100 < 30 drop; }}
        }}\n""")
        self.addCleanup(self.reconnect)
        eventually("the other is synchronous", lambda: self.synchronous() is other)
        self.await_writes()
        self.assertIs(self.leader(), primary)

    def test_one_that_replays_nothing_serves_no_reads_unless_it_yields_to_a_query(self) -> None:
        primary, stuck, other = self.begin(parameters=[{"name": "max_standby_streaming_delay", "value": "10min"}])
        eventually("it has the tables", lambda: other.sql("SELECT to_regclass('filler')"))
        reader = Session(other)
        reader.ask("BEGIN; SELECT count(*) FROM filler")
        primary.sql("DROP TABLE filler")
        replay = stuck.process("startup")
        send(replay, signal.SIGSTOP)
        self.await_tag(stuck, "replayStalled", True)
        self.assertEqual(stuck.status_of("/health"), 503)
        eventually("the other is synchronous", lambda: self.synchronous() is other)
        self.await_tag(other, "replayLagSeconds", 60)
        self.assertEqual(other.status_of("/health"), 200)
        send(replay, signal.SIGCONT)
        self.await_whole()


class FalseAlarms(Gray):
    def expect_calm(self, primary: Member, *how: Any) -> None:
        self.expect_leading(primary, *how)
        self.assertNotIn("this primary does not work", primary.read("log"))
        self.assertEqual([one.status_of("/health") for one in self.members], [200] * len(self.members))

    def full_slots(self, primary: Member) -> None:
        url = f"postgresql://app:{PASSWORD}@{primary.address}/app"
        clients = [self.start("psql", url, stdin=subprocess.PIPE, stderr=subprocess.DEVNULL, **primary.options()) for _ in range(25)]
        last = Session(primary)  # takes the slot that a check of the member may have had meanwhile
        self.await_tag(primary, "login", "TooManyConnections")
        self.expect_calm(primary)
        last.close()
        for client in clients:
            client.communicate()

    def lock_waits(self, primary: Member) -> None:
        holder = Session(primary)
        holder.ask("BEGIN; LOCK ledger, pg_db_role_setting; SELECT 1")  # every login reads the second
        self.await_tag(primary, "login", "LoginTimedOut")
        self.expect_calm(primary)
        holder.close()

    def bulk_load(self, primary: Member) -> None:
        self.expect_calm(primary, lambda: primary.sql("TRUNCATE filler",
                                                      "INSERT INTO filler SELECT repeat('x', 500) FROM generate_series(1, 100000)"))

    def slow_disk(self, primary: Member) -> None:
        disk = Disk(primary)
        self.expect_calm(primary, lambda: (disk.stall(), time.sleep(3)))
        disk.recover()

    def saturated_cpus(self, primary: Member) -> None:
        sessions = [Session(primary) for _ in range(min(3 * len(os.sched_getaffinity(0)), 12))]
        for session in sessions:
            session.begin("DO $$ BEGIN LOOP END LOOP; END $$")
        self.expect_calm(primary)
        for session in sessions:
            send(session.process, signal.SIGINT)

    def test_a_busy_primary_keeps_its_lock(self) -> None:
        primary = self.begin(parameters=[{"name": "max_connections", "value": "25"}])[0]
        for scene in (self.full_slots, self.lock_waits, self.bulk_load, self.slow_disk, self.saturated_cpus):
            with self.subTest(scene.__name__):
                scene(primary)
                self.await_writes()

    def test_an_idle_database_writes_nothing_and_changes_no_tag(self) -> None:
        primary = self.start_members()[0]
        self.await_tag(primary, "login", "Works")
        eventually("all have settled", lambda: all(self.tag(one, "collation") for one in self.members))
        primary.sql("ALTER SYSTEM SET autovacuum = off", "SELECT pg_reload_conf()")  # its ANALYZE would be a transaction

        def state() -> Any:
            return primary.sql("SELECT pg_snapshot_xmax(pg_current_snapshot())"), [one.tags() for one in self.members]

        before = state()
        self.expect_calm(primary)
        self.assertEqual(state(), before)


if __name__ == "__main__":
    member_lab.main()
