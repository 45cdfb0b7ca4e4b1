"""Programs that migrate through the pooler as they start."""
import os
import subprocess
import time
import unittest

from lab import eventually, get
from pooler_test import TwoPoolers

HERE = os.path.dirname(__file__)
DRIVER = "/usr/share/java/postgresql.jar"
JAVA = ("java", "-XX:TieredStopAtLevel=1", "-cp")


def url(pooler: str) -> str:
    return f"jdbc:postgresql://{pooler}/app?user=app&password=of-clients"


class Flyway(TwoPoolers):
    def test_two_pods_migrate_while_the_previous_release_serves(self) -> None:
        self.primary.sql("INSERT INTO orders VALUES (7)")
        previous = self.start(*JAVA, DRIVER, HERE + "/JdbcClient.java", url("pooler") + "&localSocketAddress=127.0.0.77",
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        assert previous.stdin and previous.stdout
        for _ in range(12):  # the driver prepares its `SELECT *` at the fifth use, and the pooler has to see that
            previous.stdin.write(b"0 auto\n")
            previous.stdin.flush()
            self.assertEqual(previous.stdout.readline(), b"ok\n")
            time.sleep(0.3)
        os.mkdir(folder := self.primary.path("migrations"))
        steps = {10: "ALTER TABLE orders ALTER n TYPE bigint;", 20: "ALTER TABLE orders ADD note text;"}
        for number in range(2, 40):
            self.primary.write(f"migrations/V{number}__step.sql", steps.get(number, "SELECT pg_sleep(0.3);"))
        pods = [self.start(*JAVA, os.environ["MIGRATION_TOOL"] + "/*:" + DRIVER, HERE + "/tools/FlywayAtStart.java", url("pooler"), folder)
                for _ in range(2)]
        self.assertEqual([pod.wait(300) for pod in pods], [0, 0])
        self.assertIsNone(previous.poll())
        eventually("the previous release's client is reported", lambda: get("pooler", "/findings")["disconnectedClients"])


if __name__ == "__main__":
    unittest.main()
