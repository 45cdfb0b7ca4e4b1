"""Pooler pods that are alive and cannot serve, and scenes that only look so."""
import contextlib
import ctypes
import os
import pathlib
import socket
import subprocess
import sys
import time
import unittest
import urllib.error
from collections.abc import Iterator

from lab import HOSTS, eventually, get, sh
from pooler_test import URL, TwoPoolers

PODS = FIRST, SECOND = HOSTS["pooler"], HOSTS["pooler-2"]
LONGER_THAN_ANY_VERDICT_SECONDS = 10
PTRACE_ATTACH = 16
# 150 clients send a query. Those that were admitted read their answers only after a line of input.
CROWD = """
import contextlib, sys, time
import psycopg2
from scalableapp.pooler.pgbouncer import finishes

admitted = []
for _ in range(150):
    with contextlib.suppress(psycopg2.Error):
        connection = psycopg2.connect(sys.argv[1], async_=True)
        finishes(connection, time.monotonic() + 60)
        admitted.append(connection.cursor())
for cursor in admitted:
    cursor.execute(sys.argv[2])
print(len(admitted), flush=True)
input()
waiting = admitted
while waiting := [cursor for cursor in waiting if not finishes(cursor.connection, time.monotonic() + 0.01)]:
    pass
print(sum(cursor.rowcount > 0 for cursor in admitted))
"""
PAUSE_WITHOUT_A_THREAD = """
from types import SimpleNamespace
from scalableapp.pooler import holds, pause

def no_thread(**_):
    raise RuntimeError("can't start new thread")

routes = SimpleNamespace(hosts_of=lambda _: {"write": "pg", "read": "pg"}, all_names_on=lambda _: ["app"])
failing = pause.Pause(SimpleNamespace(longest_pause_seconds=600), pause.Change(0, "", False), routes, holds.Holds())
pause.threading = SimpleNamespace(Thread=no_thread)
try:
    failing.begin()
except RuntimeError:
    result = failing.has_resumed
"""


def passes(pod: str, path: str = "/ready") -> bool:
    try:
        return bool(get(pod, path) == {})
    except urllib.error.HTTPError as error:
        error.close()
        return False


def findings(pod: str) -> set[str]:
    return {name for name, found in get(pod, "/findings").items() if found}


@contextlib.contextmanager
def hanging(pid: int) -> Iterator[None]:
    """A parent sees the end of a traced process only after the tracer has, so the hang lasts however slow the test is."""
    assert ctypes.CDLL(None).ptrace(PTRACE_ATTACH, pid, None, None) == 0
    os.waitpid(pid, 0)
    yield
    eventually("it is killed", lambda: os.waitpid(pid, os.WNOHANG)[0] == pid)


class Poolers(TwoPoolers):
    def pgbouncer(self, number: int) -> int:
        return int(sh("pgrep", "-P", str(self.processes[number].pid), "-f", "pgbouncer.ini$"))

    def works(self) -> bool:
        return self.primary.run("psql", URL, "-Atc", "SELECT 1").stdout == "1\n"

    def assert_no_alarm(self) -> None:
        deadline = time.monotonic() + LONGER_THAN_ANY_VERDICT_SECONDS
        while time.monotonic() < deadline:
            self.assertEqual([(passes(pod), findings(pod) - {"full", "nearlyFull"}) for pod in PODS], [(True, set())] * 2)
            time.sleep(0.3)


class Hung(Poolers):
    def test_it_turns_unready_and_is_replaced(self) -> None:
        with hanging(self.pgbouncer(0)):
            stopped = time.monotonic()
            eventually("it is unready", lambda: not passes(FIRST) and findings(FIRST) == {"hung"})
            unready = time.monotonic()
        eventually("it is replaced", lambda: findings(FIRST) == {"replaced"} and passes(FIRST) and self.works())
        print(f"SCENE hung: unready after {unready - stopped:.1f} s, serves after {time.monotonic() - stopped:.1f} s", file=sys.stderr)
        self.assertEqual((passes(SECOND), findings(SECOND)), (True, set()))
        self.processes[0].terminate()
        self.assertEqual(self.processes[0].wait(60), 0)


class Peers(Poolers):
    def test_a_pod_that_is_cut_off_leaves_until_all_are(self) -> None:
        self.end(self.processes[0])
        pod, group = self.poolers[0], 4242  # all pods connect from one address, so the firewall tells them apart by group
        eventually("its port is free", lambda: self.primary.run("pg_isready", "-h", FIRST).returncode == 2)
        self.start(self.python, "-I", "-m", "pooler.main", pod.path("settings.json"), **{**pod.options(), "group": group})
        eventually("it is ready", lambda: passes(FIRST))
        sh("nft", "-f", "-", input=f"""table ip node {{
            chain out {{ type filter hook output priority 0; meta skgid {group} ip daddr {HOSTS["pg"]} tcp dport 5432 drop; }}
        }}""")
        self.addCleanup(sh, "nft", "flush", "ruleset")
        cut = time.monotonic()
        eventually("it leaves", lambda: not passes(FIRST) and findings(FIRST) == {"cutOff"})
        print(f"SCENE cut off: unready after {time.monotonic() - cut:.1f} s", file=sys.stderr)
        self.assertTrue(passes(SECOND))

        self.primary.stop_postgres()  # as in a failover
        eventually("it is back", lambda: not passes(SECOND, "/serves") and passes(FIRST))
        self.assert_no_alarm()

    def test_all_stay_while_all_hang(self) -> None:
        with hanging(self.pgbouncer(0)), hanging(self.pgbouncer(1)):
            eventually("both hang", lambda: all(findings(pod) == {"hung"} for pod in PODS))
            time.sleep(LONGER_THAN_ANY_VERDICT_SECONDS)
            self.assertTrue(all(map(passes, PODS)))
        eventually("both are replaced", lambda: all(findings(pod) == {"replaced"} for pod in PODS))


class FalseAlarms(Poolers):
    def test_full_slots_and_a_pause(self) -> None:
        for _ in range(5):
            self.primary.session(URL, "BEGIN; SELECT 1;")
        self.primary.sql("ALTER ROLE app_pooler CONNECTION LIMIT 1")
        for _ in range(100):
            self.enterContext(socket.create_connection((FIRST, 5432))).send(b"\0")  # PgBouncer accepts it at the first byte
        self.assertIn("max_client_conn", self.primary.run("psql", URL, "-c", "SELECT").stderr)
        self.assertTrue(self.poolers[1].evaluate("from scalableapp.pooler import pgbouncer\nresult = pgbouncer.admin('PAUSE app', 60)"))
        self.assert_no_alarm()
        self.assertEqual([findings(pod) for pod in PODS], [{"full", "nearlyFull"}, set()])

    def test_waiting_and_slow_clients_beyond_the_limit_cost_no_connected_one(self) -> None:
        for query in ("SELECT pg_advisory_xact_lock(1)", "SELECT repeat('x', 1000) FROM generate_series(1, 8000)"):
            with self.subTest(query):
                holder = self.primary.session("host=" + self.primary.folder + " user=app", "SELECT pg_advisory_lock(1);")
                clients = self.start(self.python, "-I", "-c", CROWD, URL, query, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
                assert clients.stdout
                admitted = int(clients.stdout.readline())
                self.assertIn(admitted, range(90, 101))
                self.assert_no_alarm()
                self.assertEqual(findings(FIRST), {"full", "nearlyFull"})
                self.end(holder)
                self.assertEqual(int(clients.communicate(b"\n", 120)[0]), admitted)

    def test_client_slots_are_reported_before_they_run_out(self) -> None:
        for _ in range(85):
            self.enterContext(socket.create_connection((FIRST, 5432))).send(b"\0")
        eventually("it is reported", lambda: findings(FIRST) == {"nearlyFull"})
        self.assertTrue(self.works())
        meter = (pathlib.Path(__file__).parents[2] / "operator/cli/load/pgbouncer.py").read_text(encoding="utf-8")
        self.assertIn("max_connections:100\n", self.poolers[0].run(self.python, "-I", "-c", meter, "1", "0", "").stdout)

    def test_a_pool_is_reported_as_full_once_a_client_waits(self) -> None:
        for _ in range(5):
            self.primary.session(URL, "BEGIN; SELECT 1;")
        self.assertEqual(findings(FIRST), set())
        self.primary.start("psql", URL, "-c", "SELECT")
        eventually("it is reported", lambda: findings(FIRST) == {"full"})

    def test_a_pgbouncer_that_hardly_gets_a_cpu(self) -> None:
        starved = self.pgbouncer(0)
        os.sched_setscheduler(starved, os.SCHED_IDLE, os.sched_param(0))
        for pid in (starved, *(self.start("sh", "-c", "while :; do :; done").pid for _ in range(2))):
            os.sched_setaffinity(pid, {min(os.sched_getaffinity(0))})
        self.assert_no_alarm()
        self.assertEqual(self.pgbouncer(0), starved)


class Resuming(Poolers):
    def tell(self, *paths: str, reads_only: bool = False) -> None:
        self.primary.evaluate("from scalableapp.pooler import member\nfor path in values[1:]: member.tell_all(['pooler'], path, values[0])",
                              {"cluster": 0, "change": "a", "readsOnly": reads_only}, *paths)

    def test_a_standby_pauses_only_the_reads(self) -> None:
        self.tell("/pause", reads_only=True)
        reader = self.primary.start("psql", URL + "_ro", "-c", "SELECT")
        self.assertTrue(self.works())
        self.assertNotIn("resumed after", self.poolers[0].read("log"))
        self.assertIsNone(reader.poll())
        self.tell("/resume", reads_only=True)
        self.assertEqual(reader.wait(20), 0)

    def test_in_a_region_that_follows_it_needs_no_primary(self) -> None:
        self.primary.stop_postgres()
        self.primary.write("pgdata/standby.signal", "")
        self.primary.start_postgres()
        eventually("it serves reads", self.works)
        self.tell("/pause", "/resume")
        eventually("it resumes before its deadline of 30 s", lambda: "resumed after" in self.poolers[0].read("log"), 20)

    def test_clients_wait_until_the_last_of_two_overlapping_changes_is_over(self) -> None:
        def tell(*requests: tuple[str, str]) -> None:
            self.primary.evaluate("from scalableapp import http_api\nfor path, change in values[1]:\n"
                                  "    http_api.call(values[0], path, {'change': change}, 60)", FIRST, requests)

        tell(("/pause", "first"), ("/pause", "second"), ("/resume", "first"))
        eventually("the first pause ends", lambda: "resumed after" in self.poolers[0].read("log"))
        self.assertEqual(self.primary.run("timeout", "3", "psql", URL, "-Atc", "SELECT 1").stdout, "")
        tell(("/resume", "second"))
        self.assertEqual(self.primary.run("timeout", "15", "psql", URL, "-Atc", "SELECT 1").stdout, "1\n")

    def test_a_pause_that_fails_to_begin_holds_no_client(self) -> None:
        self.assertTrue(self.poolers[0].evaluate(PAUSE_WITHOUT_A_THREAD))
        self.assertEqual(self.primary.run("timeout", "15", "psql", URL, "-Atc", "SELECT 1").stdout, "1\n")


class WithoutDns(Poolers):
    def test_lookups_block_nothing_and_the_last_address_is_kept(self) -> None:
        silent = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        silent.bind(("127.0.0.1", 53))
        silent.settimeout(60)
        self.bind(self.primary.write("resolv.conf", "nameserver 127.0.0.1\noptions timeout:30 attempts:5\n"), "/etc/resolv.conf")
        pathlib.Path(self.folder, "hosts").write_text("127.0.0.1 localhost\n", encoding="ascii")
        silent.recv(512)
        # A pause asks the primary by its name. A lookup would outlast the timeout.
        paused = self.primary.evaluate("from scalableapp import http_api\nresult = http_api.call(values[0], '/pause', {}, 60)", FIRST)
        self.assertIn("drained", paused)
        self.assert_no_alarm()
        self.assertTrue(passes(FIRST, "/serves") and passes(FIRST, "/live"))


if __name__ == "__main__":
    unittest.main()
