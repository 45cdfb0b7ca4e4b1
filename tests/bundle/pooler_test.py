"""A real PgBouncer in front of a PostgreSQL that restarts, with pgbench as the client."""
import os
import subprocess
import time
import unittest
from typing import Any

from lab import HOSTS, Lab, Pod, eventually, get

URL = "postgresql://app:of-clients@pooler/app"


class Pooler(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.primary = Pod(self, "pg", HOSTS["pg"])
        self.primary.create_database()
        self.primary.sql("CREATE TABLE orders (n int)", user="app")
        self.pooler = Pod(self, "pooler", HOSTS["pooler"])
        self.primary.evaluate("import logins\nlogins.bring_in_line(logins.Binding('', {}, ''), True)")
        self.pooler.mount("pooler", {"username": "app", "password": "of-clients", "database": "app"})
        self.process = self.pooler.start("prlimit", "--nofile=256:", *self.pooler.module("pooler.main", {
            "mode": "Transaction", "maxClientConnections": 1000, "poolSize": 20, "tlsRequired": True, "writeHost": "pg", "readHost": "pg",
            "tlsNames": ["pooler"], "longestPauseSeconds": 20}))
        eventually("the pooler is ready", lambda: get("pooler", "/ready") == {})

    def post(self, path: str) -> Any:
        return self.primary.evaluate("import http_api\nresult = http_api.call('pooler', values[0], {}, timeout=20)", path)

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
        self.assertEqual(self.psql(URL).stdout, "app\n")
        self.assertGreaterEqual(time.monotonic() - started, 20)

        authority = os.path.join(self.pooler.folder, "mounts/ca/ca.crt")
        self.assertEqual(self.psql(f"{URL}_ro?sslmode=verify-full&sslrootcert={authority}").stdout, "app\n")
        self.assertIn("SSL required", self.psql(URL + "?sslmode=disable").stderr)
        self.process.terminate()
        self.assertEqual(self.process.wait(30), 0)


if __name__ == "__main__":
    unittest.main()
