"""A real PgBouncer in front of a PostgreSQL that restarts, with pgbench as the client."""
import itertools
import json
import os
import pathlib
import re
import signal
import socket
import subprocess
import sys
import time
import unittest
from typing import Any

from lab import HOSTS, Lab, Pod, eventually, get, serve_as_service, sh

URL = "postgresql://app:of-clients@pooler/app"


class TwoPoolers(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.primary = Pod(self, "pg", HOSTS["pg"])
        self.primary.create_database()
        self.primary.sql("CREATE TABLE orders (n int)", user="app")
        self.follow_logins()
        self.poolers = [Pod(self, name, HOSTS[name]) for name in ("pooler", "pooler-2")]
        for pod in self.poolers:
            pod.mount("pooler", {"username": "app", "password": "of-clients", "database": "app"})
        logged = ("bash", "-c", 'exec "$@" 2> >(tee log >&2)', "-")
        self.processes = [pod.start(*logged, *pod.module("pooler.main", {
            "mode": "Transaction", "maxClientConnections": 100, "poolSize": 5, "tlsRequired": False, "writeHost": "pg", "readHost": "pg",
            "tlsNames": ["pooler"], "peersHost": "poolers", "protectsStatements": True})) for pod in self.poolers]
        eventually("the poolers are ready", lambda: all(get(pod.address, "/ready") == {} for pod in self.poolers))

    def follow_logins(self) -> None:
        self.primary.evaluate("from scalableapp import logins\nlogins.bring_in_line(logins.Binding('', {}, ''), True)")


class Freshness(TwoPoolers):
    """Whatever changes in the database reaches the clients of every pooler pod."""

    def test_a_new_column_and_a_new_setting(self) -> None:
        script = self.primary.write("select.sql", "SELECT * FROM orders;")

        def new_client_prepares() -> bool:
            return self.primary.run("pgbench", "-n", "-t", "5", "-M", "prepared", "-f", script, URL).returncode == 0

        def prepared_on() -> set[int]:
            return set(self.poolers[0].evaluate("from scalableapp.pooler import pgbouncer\n"
                                                "result = [one['id'] for one in pgbouncer.show('SERVERS') if one['prepared_statements']]"))

        for change in ("ALTER TABLE orders ADD pinned bool", "ALTER TABLE orders ALTER n TYPE bigint"):
            self.assertTrue(new_client_prepares())
            time.sleep(2)  # past the pooler's first look at the schema
            self.assertTrue(new_client_prepares())
            outdated = prepared_on()
            self.primary.sql(change)
            # One client's success would prove nothing: it may have got another connection. A server connection lives for 300 s.
            eventually("those connections are replaced", lambda: outdated.isdisjoint(prepared_on()), 30)
            self.assertTrue(new_client_prepares())
        for setting, change in (("work_mem", "ALTER ROLE app"), ("temp_buffers", "ALTER DATABASE app")):
            self.primary.sql(f"{change} SET {setting} = '7MB'")
            self.follow_logins()
            eventually("it is in force", lambda: self.primary.run("psql", URL, "-Atc", "SHOW " + setting).stdout == "7MB\n", 30)

    def test_a_query_is_cancelled_through_the_other_pod(self) -> None:
        eventually("they know each other", lambda: all(pod.evaluate("from scalableapp.pooler import pgbouncer\n"
                                                                    "result = pgbouncer.show('PEERS')")
                                                       for pod in self.poolers))
        turns = itertools.cycle(pod.address for pod in self.poolers)
        serve_as_service(self, HOSTS["source"], lambda: next(turns))
        client = self.primary.start("psql", URL.replace("@pooler", "@source"), "-c", "SELECT pg_sleep(600)")
        eventually("it runs", lambda: self.primary.sql("SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'"))
        client.send_signal(signal.SIGINT)
        self.assertEqual(client.wait(30), 1)

    def test_one_caller_cannot_lock_out_the_probes(self) -> None:
        for _ in range(200):
            self.enterContext(socket.create_connection(("pooler", 8008), source_address=(HOSTS["source"], 0)))
        self.assertEqual(get("pooler", "/ready"), {})
        self.assertLess(len(os.listdir(f"/proc/{self.processes[0].pid}/task")), 50)


class Waits(TwoPoolers):
    ANSWERS = pathlib.Path(__file__).resolve().parent.parent / "contract" / "current" / "answers"

    def of_member(self) -> Any:
        return self.primary.evaluate("from scalableapp import sql, waits\nwith sql.superuser() as cursor:\n"
                                     "    result = waits.of_member(lambda query: sql.rows(cursor, query))")

    def test_connections_are_counted_by_address(self) -> None:
        for _ in range(3):
            self.primary.session(URL, "SELECT 1;")
        self.assertEqual(list(get("pooler", "/clients")["clients"].values()), [3])
        direct = self.primary.evaluate("from scalableapp import clients, sql\nwith sql.superuser() as cursor:\n"
                                       "    result = clients.of_member(lambda query: sql.rows(cursor, query))")
        self.assertRegex(" ".join(direct["clients"]), r"^127\.[\d. ]+$")

    def test_a_locked_table_fills_the_pool(self) -> None:
        # The pooler's first poll of the settings sends RECONNECT, after which PgBouncer opens a connection even if the pool is full.
        self.primary.session(URL, "SELECT 1;")
        eventually("the pooler has reconnected", lambda: "RECONNECT 'app'" in self.poolers[0].read("log"))
        self.primary.session("postgresql://app:of-clients@pooler-2/app", "BEGIN; SELECT pg_advisory_xact_lock(1);")
        self.primary.start("psql", "-h", self.primary.folder, "-U", "app", "-c", "SELECT pg_advisory_lock(1)")
        eventually("it has waited", lambda: self.primary.sql("SELECT pid FROM pg_locks WHERE waitstart < now() - interval '0.5 s'"))
        self.assertEqual((self.of_member(), get("pooler", "/waits")["clientsWaiting"]), ({"lockWaits": 0}, 0))

        holder = self.primary.session("postgresql://app:of-clients@pooler-2/app", "BEGIN; LOCK TABLE orders;")
        clients = [self.primary.start("psql", URL, "-Atqc", "SELECT FROM orders") for _ in range(7)]
        member, pooler = (json.loads((self.ANSWERS / f"{name}-waits.json").read_text(encoding="utf-8")) for name in ("member", "pooler"))
        eventually("the pool of five waits for the lock", lambda: self.of_member() == member, 30)
        # The pooler's own polls wait with them at times.
        eventually("the other two wait for the pool", lambda: get("pooler", "/waits")["clientsWaiting"] >= pooler["clientsWaiting"], 30)
        self.assertGreaterEqual(get("pooler", "/waits")["clients"], pooler["clients"])
        self.end(holder)
        self.assertEqual([client.wait(30) for client in clients], [0] * 7)
        self.assertEqual((self.of_member(), get("pooler", "/waits")["clientsWaiting"]), ({"lockWaits": 0}, 0))


class Failover(TwoPoolers):
    """As kube-proxy does, a rule leads new connections to the next primary. The first one's node answers nothing."""

    def test_a_query_on_a_lost_node_ends_when_another_primary_answers(self) -> None:
        self.primary.sql("CREATE TABLE place AS SELECT 'first' AS name", user="app")
        following = Pod(self, "next", HOSTS["pg-s1"])
        following.create_database()
        following.evaluate("from scalableapp import logins\nlogins.bring_in_line(logins.Binding('', {}, ''), True)")
        following.sql("CREATE TABLE place AS SELECT 'next' AS name", user="app")
        # From the start: a connection that is first tracked after the Service has changed would be led to the next primary.
        self.addCleanup(sh, "nft", "flush", "ruleset")
        sh("nft", "-f", "-", input="""table ip node {
            chain services { type nat hook output priority -100; }
            chain power { type filter hook input priority 0; }
            chain tracking { type filter hook output priority 0; ct state new accept; }
        }""")
        idle = self.primary.session(URL, "SELECT 1;")
        sleepers = [self.primary.start("psql", URL, "-Atqc", f"SELECT pg_sleep({seconds})") for seconds in (600, 4, 4, 4)]
        # Slow queries are no reason to close anything, and they leave idle server connections.
        self.assertEqual([one.wait(60) for one in sleepers[1:]], [0] * 3)
        self.assertIsNone(sleepers[0].poll())

        sh("nft", "add", "rule", "ip", "node", "power", "ip", "daddr", HOSTS["pg"], "tcp", "dport", "5432", "drop")
        time.sleep(5)  # the lock expires
        self.assertIsNone(sleepers[0].poll())
        sh("nft", "add", "rule", "ip", "node", "services", "ip", "daddr", HOSTS["pg"], "tcp", "dport", "5432", "dnat", "to", HOSTS["pg-s1"])
        switched = time.monotonic()
        self.assertEqual(sleepers[0].wait(60), 2)
        print(f"SCENE lost node: the query ended {time.monotonic() - switched:.1f} s after the Service changed", file=sys.stderr)
        eventually("it is logged", lambda: re.search("disconnected [1-9] clients of the former one", self.poolers[0].read("log")))
        eventually("queries reach the next primary", lambda: self.primary.run("psql", URL, "-Atc", "TABLE place").stdout == "next\n")
        self.assertEqual(idle.communicate(b"TABLE place;\n", 60)[0], b"next\n")


class Jdbc(TwoPoolers):
    def test_errors_from_a_changed_table_end_within_5_s_also_on_idle_connections(self) -> None:
        self.primary.sql("ALTER TABLE orders ADD id bigint, ADD note text", "INSERT INTO orders VALUES (7, 1, '')")
        client = self.start("java", "-cp", "/usr/share/java/postgresql.jar", os.path.join(os.path.dirname(__file__), "JdbcClient.java"),
                            "jdbc:postgresql://pooler/app?user=app&password=of-clients", stdin=subprocess.PIPE, stdout=subprocess.PIPE)

        def errors(connections: range) -> list[str]:
            assert client.stdin and client.stdout
            client.stdin.write("".join(f"{n} {'auto' if n % 2 else 'transaction'}\n" for n in connections).encode())
            client.stdin.flush()
            return [answer for _ in connections if (answer := client.stdout.readline().decode()) != "ok\n"]

        for change in ("ADD title text", "ALTER n TYPE bigint"):
            for _ in range(10):  # the driver prepares a statement at its fifth use
                self.assertEqual(errors(range(10)), [])
                time.sleep(0.2)
            self.primary.sql("ALTER TABLE orders " + change)
            committed, failed = time.monotonic(), []
            while (seconds := time.monotonic() - committed) < 5:
                failed += [(round(seconds, 1), error) for error in errors(range(2))]
                time.sleep(0.05)
            print(f"SCENE JDBC: {len(failed)} errors, the last: {failed[-1:]}", file=sys.stderr)
            for _ in range(10):
                self.assertEqual(errors(range(10)), [])
        self.assertTrue(get("pooler", "/findings")["disconnectedClients"])

    def test_a_client_that_migrates_stays_connected(self) -> None:
        done = self.primary.run("java", "-XX:TieredStopAtLevel=1", "-cp", "/usr/share/java/postgresql.jar",
                                os.path.join(os.path.dirname(__file__), "JdbcMigration.java"),
                                "jdbc:postgresql://pooler/app?user=app&password=of-clients")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertFalse(get("pooler", "/findings")["disconnectedClients"])


class Pooler(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.primary = Pod(self, "pg", HOSTS["pg"])
        self.primary.create_database()
        self.primary.sql("CREATE TABLE orders (n int)", user="app")
        self.pooler = Pod(self, "pooler", HOSTS["pooler"])
        self.primary.evaluate("from scalableapp import logins\nlogins.bring_in_line(logins.Binding('', {}, ''), True)")
        self.pooler.mount("pooler", {"username": "app", "password": "of-clients", "database": "app"})
        self.process = self.pooler.start("prlimit", "--nofile=256:", *self.pooler.module("pooler.main", {
            "mode": "Transaction", "maxClientConnections": 1000, "poolSize": 20, "tlsRequired": True, "writeHost": "pg", "readHost": "pg",
            "tlsNames": ["pooler"], "longestPauseSeconds": 20, "protectsStatements": True}))
        eventually("the pooler is ready", lambda: get("pooler", "/ready") == {})

    def post(self, path: str) -> Any:
        return self.primary.evaluate("from scalableapp import http_api\nresult = http_api.call('pooler', values[0], {}, timeout=20)", path)

    def psql(self, url: str) -> "subprocess.CompletedProcess[str]":
        return self.primary.run("psql", url, "-Atc", "SELECT current_database()")

    def rows(self) -> int:
        return int(self.primary.sql("SELECT count(*) FROM orders"))

    def test_500_clients_see_no_error_in_planned_restarts(self) -> None:
        script = self.primary.write("insert.sql", "BEGIN;\nINSERT INTO orders VALUES (:client_id);\nCOMMIT;\n")
        # pgbench prepares synchronously, which deadlocks it with more clients than server connections.
        benches = [self.start("pgbench", "-n", "-c", count, "-R", rate, "-T", "3600", "-M", mode, "-f", script, URL,
                              stderr=subprocess.PIPE, **self.primary.options())
                   for count, rate, mode in (("495", "100", "extended"), ("5", "10", "prepared"))]
        eventually("all are connected", lambda: self.primary.sql("SELECT max(n) FROM orders") not in ("", *"01234"))
        for _ in range(3):
            enough = self.rows() + 100
            eventually("rows arrive", lambda: self.rows() > enough)
            self.assertLessEqual(int(self.primary.sql("SELECT count(*) FROM pg_stat_activity WHERE usename = 'app_pooler'")), 21)
            self.assertEqual(self.post("/pause"), {"drained": True})
            self.primary.stop_postgres()
            self.primary.start_postgres()  # the pooler notices it by itself
        enough = self.rows() + 600
        eventually("rows arrive", lambda: self.rows() > enough)
        for bench in benches:
            self.assertIsNone(bench.poll())
            self.end(bench)
            self.assertEqual(bench.communicate()[1], b"")

    def test_a_pause_needs_the_password_and_ends_by_itself(self) -> None:
        self.primary.environment["AGENT_PASSWORD"] = "wrong"
        with self.assertRaisesRegex(AssertionError, "status 401"):
            self.post("/pause")
        self.primary.environment["AGENT_PASSWORD"] = "agent-password"
        started = time.monotonic()
        self.post("/pause")
        time.sleep(12)
        repeated = time.monotonic()
        self.post("/pause")
        self.assertEqual(self.psql(URL).stdout, "app\n")
        self.assertGreaterEqual(time.monotonic() - started, 20)
        self.assertLess(time.monotonic() - repeated, 20, "a second pause moved the deadline")

        authority = os.path.join(self.pooler.folder, "mounts/ca/ca.crt")
        self.assertEqual(self.psql(f"{URL}_ro?sslmode=verify-full&sslrootcert={authority}").stdout, "app\n")
        self.assertIn("SSL required", self.psql(URL + "?sslmode=disable").stderr)
        self.process.terminate()
        self.assertEqual(self.process.wait(30), 0)


if __name__ == "__main__":
    unittest.main()
