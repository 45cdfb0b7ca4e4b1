"""A client gets no login error from a time at which the database was missing or closed."""
import contextlib
import subprocess
import time
import unittest
from collections.abc import Iterator

from lab import eventually
from pooler_test import URL, TwoPoolers

SETTLE_SECONDS = 2  # several checks of the pooler, also on a busy machine
POOLERS_SESSIONS = "FROM pg_stat_activity WHERE usename = 'app_pooler'"


class EarlierErrors(TwoPoolers):
    def administer(self, *commands: str) -> str:
        return self.primary.sql(*commands, database="postgres")

    def query(self, url: str = URL) -> str:
        done = self.primary.run("timeout", "5", "psql", url, "-Atc", "SELECT 1")
        return (done.stdout + done.stderr).strip()

    def fail_a_login(self) -> None:
        for url in (URL, URL + "_ro"):
            self.assertNotEqual(self.query(url), "1")

    def end_sessions(self) -> None:
        self.administer("SELECT pg_terminate_backend(pid, 5000) " + POOLERS_SESSIONS)

    @contextlib.contextmanager
    def outage(self, name: str) -> Iterator[None]:
        """Each client has one attempt, because a failed one would make PgBouncer log in again."""
        with self.subTest(name):
            connected: list[subprocess.Popen[bytes]] = [self.primary.session(url, "SELECT;") for url in (URL, URL + "_ro")]
            yield
            time.sleep(SETTLE_SECONDS)
            self.assertEqual([client.communicate(b"SELECT 1;\n", 30)[0] for client in connected], [b"1\n"] * 2)
            self.assertEqual([self.query(url) for url in (URL, URL + "_ro")], ["1"] * 2)

    def test_each_moment_at_which_the_database_is_missing_or_closed(self) -> None:
        with self.outage("an import begins again"):
            self.administer("DROP DATABASE app WITH (FORCE)")
            self.fail_a_login()
            self.administer("CREATE DATABASE app OWNER app")
        with self.outage("a move closes its source, and is undone"):
            self.administer("ALTER DATABASE app ALLOW_CONNECTIONS false")
            self.end_sessions()
            self.fail_a_login()
            self.administer("ALTER DATABASE app ALLOW_CONNECTIONS true")
        with self.outage("a copy is not open yet"):
            self.administer("REVOKE CONNECT ON DATABASE app FROM PUBLIC, app")
            self.end_sessions()
            self.fail_a_login()
            self.administer("GRANT CONNECT ON DATABASE app TO app")
        with self.outage("the server has another password, as in a rotation or in restored data"):
            self.administer("ALTER ROLE app_pooler PASSWORD 'earlier'")
            self.end_sessions()
            self.fail_a_login()
            self.follow_logins()
        with self.outage("the server is down, as during a restore"):
            self.primary.stop_postgres()
            self.fail_a_login()
            self.primary.start_postgres()
        with self.outage("the slots are full"):
            self.administer("ALTER ROLE app_pooler CONNECTION LIMIT 0")
            self.end_sessions()
            self.fail_a_login()
            self.administer("ALTER ROLE app_pooler CONNECTION LIMIT -1")

    def test_a_new_client_is_served_as_soon_as_the_database_exists(self) -> None:
        self.administer("DROP DATABASE app WITH (FORCE)")
        self.fail_a_login()
        time.sleep(SETTLE_SECONDS)
        self.assertRegex(self.query(), 'FATAL: +database "app" does not exist')
        self.administer("CREATE DATABASE app OWNER app")
        self.assertEqual(self.query(), "1")

    def test_an_unused_pool_holds_no_connection_and_is_left_alone(self) -> None:
        def logins() -> str:
            return self.administer("SELECT sessions FROM pg_stat_database WHERE datname = 'app'")

        def is_quiet() -> bool:
            self.end_sessions()
            before = logins()
            time.sleep(SETTLE_SECONDS)
            return logins() == before and self.administer("SELECT count(*) " + POOLERS_SESSIONS) == "0"

        self.assertEqual(self.query(), "1")
        eventually("the poolers neither connect nor stay connected", is_quiet, 30)


if __name__ == "__main__":
    unittest.main()
