"""Poolers start, or lose their server connections, while the application holds every connection slot of the database."""
import subprocess
import time
import unittest

from lab import HOSTS, Lab, Pod, eventually
from pooler_health_test import FIRST, LONGER_THAN_ANY_VERDICT_SECONDS, SECOND, passes


class FullDatabase(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.primary = Pod(self, "pg", HOSTS["pg"])
        self.primary.create_database("max_connections=8")
        self.primary.evaluate("from scalableapp import logins\nlogins.bring_in_line(logins.Binding('', {}, ''), True)")

    def connect_directly(self, count: int) -> list["subprocess.Popen[bytes]"]:
        return [self.primary.session(f"host={self.primary.folder} user=app", "SELECT 1;") for _ in range(count)]

    def start_pooler(self, name: str) -> None:
        pod = Pod(self, name, HOSTS[name])
        pod.mount("pooler", {"username": "app", "password": "of-clients", "database": "app"})
        pod.start(*pod.module("pooler.main", {"mode": "Transaction", "maxClientConnections": 100, "poolSize": 5, "tlsRequired": False,
                                              "writeHost": "pg", "readHost": "pg", "tlsNames": ["pooler"], "peersHost": "poolers"}))

    def answers(self, address: str) -> bool:
        return self.primary.start("psql", f"postgresql://app:of-clients@{address}/app", "-Atqc", "SELECT").wait(60) == 0

    def limit_logins(self, count: int) -> None:
        """Stands for full slots, of which one would be free whenever a pod replaces a connection."""
        self.primary.sql(f"ALTER ROLE app_pooler CONNECTION LIMIT {count}")

    def serve_with_the_last_connection(self) -> None:
        self.start_pooler("pooler")
        eventually("the first pod serves", lambda: passes(FIRST, "/serves"))
        self.primary.session(f"postgresql://app:of-clients@{FIRST}/app", "BEGIN; SELECT 1;")

    def test_it_becomes_ready_and_serves_when_the_first_slot_is_free(self) -> None:
        direct = self.connect_directly(5)
        for name in ("pooler", "pooler-2"):
            self.start_pooler(name)
        eventually("both poolers are ready", lambda: passes(FIRST) and passes(SECOND), 30)
        self.assertFalse(passes(FIRST, "/serves") or passes(SECOND, "/serves"))
        self.end(direct[0])
        eventually("a query passes", lambda: self.answers(FIRST) or self.answers(SECOND))
        eventually("only the pod that has the slot is ready", lambda: [passes(FIRST), passes(SECOND)].count(True) == 1)

    def test_a_further_pod_is_ready_only_once_it_serves(self) -> None:
        self.serve_with_the_last_connection()
        self.limit_logins(0)
        self.start_pooler("pooler-2")
        eventually("it runs", lambda: passes(SECOND, "/live"))
        deadline = time.monotonic() + LONGER_THAN_ANY_VERDICT_SECONDS
        while time.monotonic() < deadline:
            self.assertEqual((passes(FIRST), passes(SECOND)), (True, False))
            time.sleep(0.1)
        self.limit_logins(-1)
        eventually("it is ready", lambda: passes(SECOND))
        self.assertTrue(self.answers(SECOND))

    def test_a_pod_that_has_lost_its_connections_leaves_until_the_other_has_too(self) -> None:
        self.serve_with_the_last_connection()
        self.start_pooler("pooler-2")
        eventually("the second pod serves", lambda: passes(SECOND, "/serves"))
        self.limit_logins(0)
        end = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'app_pooler'"
        self.primary.sql(end + " AND state <> 'idle in transaction'")
        eventually("it leaves", lambda: not passes(SECOND), 30)
        self.assertTrue(passes(FIRST))
        self.primary.sql(end)
        eventually("both are ready", lambda: not passes(FIRST, "/serves") and passes(FIRST) and passes(SECOND), 30)


if __name__ == "__main__":
    unittest.main()
