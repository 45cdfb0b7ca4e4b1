"""A pooler is added while the application holds every connection slot of the database."""
import unittest

from lab import HOSTS, Lab, Pod, eventually, get


class FullDatabase(Lab):
    def test_it_becomes_ready_and_serves_when_the_first_slot_is_free(self) -> None:
        primary, pooler = Pod(self, "pg", HOSTS["pg"]), Pod(self, "pooler", HOSTS["pooler"])
        primary.create_database("max_connections=8")
        primary.evaluate("from scalableapp import logins\nlogins.bring_in_line(logins.Binding('', {}, ''), True)")
        direct = [primary.session(f"host={primary.folder} user=app", "SELECT 1;") for _ in range(5)]
        pooler.mount("pooler", {"username": "app", "password": "of-clients", "database": "app"})
        pooler.start(*pooler.module("pooler.main", {"mode": "Transaction", "maxClientConnections": 100, "poolSize": 5, "tlsRequired": False,
                                                    "writeHost": "pg", "readHost": "pg", "tlsNames": ["pooler"]}))
        eventually("the pooler is ready", lambda: get("pooler", "/ready") == {}, 30)
        self.end(direct[0])
        eventually("a query passes",
                   lambda: primary.start("psql", "postgresql://app:of-clients@pooler/app", "-Atqc", "SELECT").wait(60) == 0)


if __name__ == "__main__":
    unittest.main()
