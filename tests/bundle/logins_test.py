"""Passwords follow the Secrets, in PostgreSQL and in PgBouncer."""
import subprocess
import unittest

from lab import HOSTS, Lab, Pod, eventually, get
from scalableapp import contract


class Logins(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.primary = Pod(self, "pg", HOSTS["pg"])
        self.primary.create_database()

    def follow(self, is_primary: bool = True, **secret: str) -> bool:
        self.primary.mount("database", {"rotation": "", **secret})
        return bool(self.primary.evaluate("from scalableapp import logins\n"
                                          "result = logins.bring_in_line(logins.read('database'), *values)", is_primary))

    def query(self, login: str, query: str = "SELECT current_user", host: str = "pg") -> str:
        return self.primary.run("psql", f"postgresql://{login}@{host}/app", "-Atqc", query).stdout.strip()

    def test_two_users_take_turns_and_no_other_is_touched(self) -> None:
        self.primary.sql("ALTER ROLE app SET search_path = public, \"a b\"", "CREATE ROLE replicator LOGIN PASSWORD 'of-other-data'")
        self.primary.environment["REPLICATION_PASSWORD"] = "of-the-secret"
        self.assertFalse(self.follow(False, username="app", password="one"))
        self.assertTrue(self.follow(username="app", password="one"))
        self.assertTrue(self.follow(False))
        self.assertEqual([self.query("app:one"), self.query("replicator:of-the-secret")], ["app", "replicator"])

        self.follow(rotation="Adding\napp one\napp_b two\n")
        self.assertEqual([self.query("app:one"), self.query("app_b:two")], ["app", "app"])
        self.assertEqual(self.query("app_b:two", "SHOW search_path"), 'public, "a b"')
        self.follow(username="app_b", password="two")
        self.assertEqual([self.query("app:one"), self.query("app_b:two")], ["", "app"])

        self.query("app_b:two", "CREATE TABLE usual (n int); SET ROLE NONE; CREATE TABLE stray (n int)")
        self.follow(username="app", password="three")
        self.assertEqual([self.query("app:three", "SELECT count(*) FROM usual, stray"), self.query("app_b:two")], ["0", ""])

        self.follow(username="postgres", password="chosen")
        self.assertEqual([self.query("postgres:chosen"), self.query("app:three")], ["", "app"])

    def test_clients_of_the_pooler_see_no_error(self) -> None:
        pooler = Pod(self, "pooler", HOSTS["pooler"])
        self.follow(username="app", password="one")
        pooler.mount("pooler", {"username": "app", "password": "first", "database": "app"})
        pooler.start(*pooler.module("pooler.main", contract.PoolerSettings(
            mode="Session", max_client_connections=100, pool_size=6, tls_required=False, tls_names=("pooler",), write_host="pg",
            read_host="pg")))
        eventually("the pooler is ready", lambda: get("pooler", "/ready") == {})
        self.assertEqual(self.query("app:first", "CREATE TABLE t (); SELECT tableowner FROM pg_tables WHERE tablename = 't'", "pooler"),
                         "app")
        bench = self.start("pgbench", "-n", "-c", "4", "-R", "50", "-T", "3600", "-f", self.primary.write("one.sql", "SELECT 1;"),
                           "postgresql://app:first@pooler/app", stderr=subprocess.PIPE, **self.primary.options())

        def step(name: str, **secret: str) -> None:
            pooler.mount("pooler", {**secret, "rotation": name and name + "\napp first\napp_b second\n"})
            eventually("the pooler follows", lambda: pooler.read("work/logins-applied") == name + "\n")

        step("Adding")
        self.assertEqual(self.query("app_b:second", host="pooler"), "app")
        step("Switched", username="app_b", password="second")
        self.assertEqual(self.query("app:first", host="pooler"), "app")
        step("")
        self.assertEqual([self.query("app:first", host="pooler"), self.query("app_b:second", host="pooler")], ["", "app"])
        self.assertIsNone(bench.poll())
        self.end(bench)
        self.assertEqual(bench.communicate()[1], b"")


if __name__ == "__main__":
    unittest.main()
