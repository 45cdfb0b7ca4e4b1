"""A backlog alone never stops writes: each kind of backlog against each event, under a ledger that writes through the pooler.

Time stands in for size. strace delays the disk calls of one process, so that megabytes take as long as gigabytes do."""
import contextlib
import glob
import itertools
import os
import signal
import sys
import time
from collections.abc import Callable, Iterator
from typing import Any

from backed_up_lab import BackedUpLab, BackedUpMember
from lab import HOSTS, Pod, eventually, get, serve_as_service, sh
from member_lab import PASSWORD, Member, main

MOST_EXTRA_SECONDS = 5
# The API server in memory has no pooler pod, and deletes pods without a grace period.
IN_A_POD = """
import os
from scalableapp import preparation
from scalableapp.pooler import member
member.addresses = lambda *_: {"pooler": True}
preparation.grace_period_of = lambda _: os.path.exists("grace") and int(open("grace").read())
"""
# Prints each acknowledged row, or "-" for an error, with its time. A row fills an eighth of a page, so pages get dirty all the time.
LEDGER = """
import itertools, psycopg2, sys, time
numbers = itertools.count()
while True:
    try:
        connection = psycopg2.connect(sys.argv[1])
        connection.autocommit = True
        for number in numbers:
            connection.cursor().execute("INSERT INTO ledger VALUES (%s, repeat('x', 1000))", (number,))
            print(number, time.monotonic(), flush=True)
            time.sleep(0.1)
    except psycopg2.Error as error:
        print("-", time.monotonic(), flush=True)
        print(error, file=sys.stderr)
        time.sleep(0.3)
"""


class PooledMember(BackedUpMember):
    def prepare(self, config: dict[str, Any]) -> str:
        self.environment.update(PATRONI_RESTAPI_USERNAME="", PATRONI_RESTAPI_PASSWORD="")
        return IN_A_POD + super().prepare(config)


class Backlogs(BackedUpLab):
    member_class = PooledMember

    def setUp(self) -> None:
        super().setUp()
        primary = self.start_with_backups(pooler={"mode": "Transaction"})[0]
        primary.sql("SET ROLE app", "CREATE TABLE ledger (number int PRIMARY KEY, content text)",
                    "CREATE TABLE filler (content text) WITH (autovacuum_enabled = off)")
        serve_as_service(self, HOSTS["pg"], lambda: self.call("endpoints/shop-pg-rw")["subsets"][0]["addresses"][0]["ip"])
        pooler = Pod(self, "pooler", HOSTS["pooler"])
        pooler.mount("pooler", {"username": "app", "password": PASSWORD, "database": "app"})
        pooler.start(*pooler.module("pooler.main", {"mode": "Transaction", "maxClientConnections": 100, "poolSize": 5, "tlsRequired": False,
                                                    "writeHost": "pg", "readHost": "pg", "tlsNames": ["pooler"]}))
        eventually("the pooler is ready", lambda: get("pooler", "/ready") == {})
        self.client = Pod(self, "client")
        with open(self.client.path("ledger"), "wb") as out:
            self.start(self.python, "-I", "-c", LEDGER, f"postgresql://app:{PASSWORD}@pooler/app", stdout=out)
        self.await_writes()

    def entries(self, since: float = 0) -> list[tuple[str, float]]:
        return [(number, float(at)) for number, at in map(str.split, self.client.read("ledger").split("\n")[:-1]) if float(at) > since]

    def await_writes(self) -> None:
        now = time.monotonic()
        eventually("writes are acknowledged", lambda: sum(number != "-" for number, _ in self.entries(now)) >= 20, 240)

    def harm_since(self, since: float) -> tuple[float, int]:
        """The longest pause and the number of errors. Fails if an acknowledged write is lost."""
        self.await_writes()
        entries = self.entries()
        stored = eventually("a member leads", self.leader).sql("SELECT number FROM ledger").split()
        self.assertEqual({number for number, _ in entries} - {"-", *stored}, set())
        times = [since, *(at for number, at in entries if number != "-" and at > since)]
        return max(b - a for a, b in itertools.pairwise(times)), sum(number == "-" and at > since for number, at in entries)

    @contextlib.contextmanager
    def slowed(self, members: list[Member], process: str, calls: str, milliseconds: int) -> Iterator[None]:
        tracers = [self.start("strace", "-qq", "-o", os.devnull, "-p", str(one.process(process)), "-e", "trace=" + calls,
                              "-e", f"inject={calls}:delay_enter={milliseconds * 1000}") for one in members]
        time.sleep(1)
        try:
            yield
        finally:
            for tracer in tracers:
                tracer.terminate()
                tracer.wait()

    @staticmethod
    def fill(primary: Member, pages: int) -> None:
        primary.sql(f"INSERT INTO filler SELECT repeat('x', 1000) FROM generate_series(1, {pages * 7})")

    # The backlogs. Each gets the primary, the synchronous standby and the other one.

    @contextlib.contextmanager
    def no_backlog(self, _members: list[Member]) -> Iterator[None]:
        yield

    @contextlib.contextmanager
    def dirty_pages(self, members: list[Member]) -> Iterator[None]:
        with self.slowed(members, "checkpointer", "pwrite64,pwritev", 15):
            self.fill(members[0], 1300)
            if self.standby_needs_restartpoint:
                members[0].sql("CHECKPOINT")
            yield

    @contextlib.contextmanager
    def replay_on(self, primary: Member, standbys: list[Member]) -> Iterator[None]:
        with self.slowed(standbys, "startup", "pread64", 15):
            self.fill(primary, 2000)
            time.sleep(6)
            yield

    def replay_on_one(self, members: list[Member]) -> Any:
        return self.replay_on(members[0], members[1:2])

    def replay_on_all(self, members: list[Member]) -> Any:
        return self.replay_on(members[0], members[1:])

    @contextlib.contextmanager
    def archive(self, members: list[Member]) -> Iterator[None]:
        command = self.archive_after(4)
        eventually("the archive is slow", lambda: members[0].sql("SHOW archive_command") == command)
        for _ in range(8):
            members[0].sql("SELECT pg_logical_emit_message(false, 'x', 'x')", "SELECT pg_switch_wal()")
        yield
        self.archive_after(0)

    standby_needs_restartpoint = False

    def expect_no_gap(self) -> None:
        """Without a further full backup, which would take hours."""
        primary = eventually("a member leads", self.leader)
        last = primary.sql("SELECT pg_walfile_name(pg_switch_wal())")
        eventually("the newest WAL is archived", lambda: primary.sql("SELECT last_archived_wal FROM pg_stat_archiver") >= last)
        eventually("no former primary has WAL left", lambda: not glob.glob(self.folder + "/*/unarchived-wal/*"))
        eventually("the archive has no gap", lambda: time.sleep(1) or not self.backups()["gaps"])
        self.assertEqual(self.backups()["count"], 1)

    def cell(self, backlog: Callable[[list[Member]], Any], event: Callable[[list[Member]], None], is_planned: bool) -> float:
        """Returns the longest pause of the writes."""
        members = self.await_whole()
        with backlog(members):
            began = time.monotonic()
            event(members)
            pause, errors = self.harm_since(began)
        print(f"SCENE {event.__name__}, {backlog.__name__}: writes stopped for {pause:.1f} s, {errors} errors, "
              f"{time.monotonic() - began:.0f} s in all", file=sys.__stdout__, flush=True)
        for member in self.members:
            if member.patroni.poll() is not None:
                member.launch()
        eventually("all standbys stream", lambda: self.leader() and len(self.leader().sql(
            "SELECT pid FROM pg_stat_replication WHERE replay_lsn + 100000 > pg_current_wal_lsn()").split()) == 2, 300)
        if is_planned:
            self.assertEqual(errors, 0)
            self.expect_no_gap()
        return pause

    def row(self, event: Callable[[list[Member]], None], is_planned: bool, waits_for: tuple[Any, ...] = ()) -> None:
        usual = self.cell(self.no_backlog, event, is_planned)
        for backlog in (self.dirty_pages, self.replay_on_one, self.replay_on_all, self.archive):
            with self.subTest(backlog.__name__):
                pause = self.cell(backlog, event, is_planned)
                if backlog not in waits_for:
                    self.assertLess(pause, usual + MOST_EXTRA_SECONDS)

    # The events of more than one test.

    def switchover(self, members: list[Member]) -> None:
        """Repeats the request, as the operator does."""
        eventually("it has handed over", lambda: self.leader() in members[1:] or
                   members[0].status_of("/switchover", {"leader": members[0].name}) == 200)

    def drain(self, members: list[Member]) -> None:
        primary = members[0]
        primary.write("grace", "120")
        self.assertEqual(primary.run(self.python, "-I", self.bundle + "/lib/leave.py").stderr, "")
        self.assertIn(eventually("a member leads", self.leader), members[1:])
        primary.patroni.terminate()
        primary.patroni.wait(60)
        os.remove(primary.path("grace"))


class Archive(Backlogs):
    def test_a_drain_leaves_no_gap_in_an_archive_that_is_behind(self) -> None:
        self.cell(self.archive, self.drain, is_planned=True)


class Switchover(Backlogs):
    def test_with_each_backlog(self) -> None:
        self.row(self.switchover, is_planned=True)


class Drain(Backlogs):
    def test_with_each_backlog(self) -> None:
        self.row(self.drain, is_planned=True)


class StandbyRestart(Backlogs):
    standby_needs_restartpoint = True

    def standby_restart(self, members: list[Member]) -> None:
        self.set_parameter("max_connections", str(int(self.config()["postgresql"]["parameters"]["max_connections"]) + 1))
        eventually("it has to restart", lambda: self.published(members[2]).get("pending_restart"))
        members[2].status_of("/restart", {"restart_pending": True})
        eventually("it has restarted", lambda: not self.published(members[2]).get("pending_restart"))

    def test_with_each_backlog(self) -> None:
        self.row(self.standby_restart, is_planned=True)


class DeadPrimary(Backlogs):
    @contextlib.contextmanager
    def replay_on_one(self, members: list[Member]) -> Iterator[None]:
        with super().replay_on_one(members):
            eventually("the standby that is current is synchronous", lambda: self.synchronous() is members[2], 20)
            yield

    def dead_primary(self, members: list[Member]) -> None:
        members[0].kill()
        members[0].patroni.wait()

    def test_with_each_backlog(self) -> None:
        # Synchronous commits need two members, and PostgreSQL streams to a standby again only after it has replayed what it has.
        self.row(self.dead_primary, is_planned=False, waits_for=(self.replay_on_one, self.replay_on_all))


class LostPackets(Backlogs):
    def lost_packets(self, members: list[Member]) -> None:
        """Of replication, for longer than its usual timeout."""
        rules = "; ".join(f"meta skgid {one.group} ip daddr {members[0].address} tcp dport 5432 ct mark set 1" for one in members[1:])
        sh("nft", "-f", "-", input=f"""table ip lossy {{
            chain out {{ type filter hook output priority 0; {rules}; }}
            chain in {{ type filter hook input priority 0; ct mark 1 drop; }}
        }}\n""")
        time.sleep(5.5)
        sh("nft", "delete table ip lossy")

    def test_with_each_backlog(self) -> None:
        self.row(self.lost_packets, is_planned=False)


class NeverShrinks(Backlogs):
    def test_a_switchover_is_refused_and_a_drain_ends_within_its_grace_period(self) -> None:
        members = self.await_whole()
        primary = members[0]
        with self.slowed(members[1:], "startup", "pread64", 15):
            self.fill(primary, 500)
            writer = primary.start("sh", "-c", 'while sleep 1; do psql -h "$PWD" -U postgres -qc "$0" app; done',
                                   "INSERT INTO filler SELECT repeat('x', 1000) FROM generate_series(1, 700)")
            began = time.monotonic()
            self.assertEqual(primary.status_of("/switchover", {"leader": primary.name}), 412)
            self.assertEqual(primary.tags()["preparing"], "ReplayTooSlow")
            self.assertEqual(self.harm_since(began)[1], 0)
            primary.write("grace", "60")
            began = time.monotonic()
            primary.start(self.python, "-I", self.bundle + "/lib/leave.py")
            eventually("a standby has the lock", lambda: self.leader() in members[1:], 60)
            writer.send_signal(signal.SIGKILL)
            pause, errors = self.harm_since(began)
        print(f"SCENE drain, replay that never shrinks: writes stopped for {pause:.1f} s, {errors} errors", file=sys.__stdout__)


if __name__ == "__main__":
    main()
