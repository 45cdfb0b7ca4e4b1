"""Real drivers through the pooler, and across a pause. Prints the rows of the table in docs/figures.md.

Each program in drivers/ goes through the IDs below ROWS on eight connections to DATABASE_URL. It reads the even ones and deletes the odd
ones, each by a statement with a parameter that returns the ID. For each it prints a line: "ok", "wrong", or the error."""
import collections
import concurrent.futures
import dataclasses
import os
import pathlib
import subprocess
import unittest
from typing import Any

from lab import HOSTS, eventually, get
from pooler_statements_test import MISSING, OnePooler

ROWS = 2000
SOURCES, FETCHED = pathlib.Path(__file__).resolve().parent / "drivers", os.environ["DRIVERS"]
GO, PYTHON, NODE = f"{FETCHED}/client", ("python3", "-B", f"{SOURCES}/client.py"), ("node", f"{SOURCES}/client.cjs")
JAVA = ("java", "-cp", "/usr/share/java/postgresql.jar", f"{SOURCES}/Client.java")


@dataclasses.dataclass(frozen=True)
class Driver:
    name: str
    command: tuple[str, ...]
    setting: str = ""  # in the URL


IN_TWO_TRANSACTIONS = (Driver("lib/pq", (GO, "postgres")), Driver("pgx", (GO, "pgx"), "default_query_exec_mode=describe_exec"))
WORKING = (Driver("lib/pq", (GO, "postgres"), "binary_parameters=yes"),
           Driver("pgx", (GO, "pgx")),
           *(Driver("pgx", (GO, "pgx"), "default_query_exec_mode=" + mode) for mode in ("cache_describe", "exec", "simple_protocol")),
           *(Driver(name, (*PYTHON, name)) for name in ("psycopg", "Django", "asyncpg", "asyncpg without its cache")),
           *(Driver(name, (*NODE, name)) for name in ("node-postgres", "postgres.js")),
           Driver("postgres.js", (*NODE, "postgres.js"), "prepare=false"),
           Driver("JDBC", JAVA),
           Driver("JDBC", JAVA, "prepareThreshold=0"),
           Driver("Rails", ("chroot", os.environ["RAILS"], "/usr/bin/ruby", "-e", (SOURCES / "client.rb").read_text())))


class Drivers(OnePooler):
    def post(self, path: str) -> Any:
        return self.primary.evaluate("from scalableapp import http_api\nresult = http_api.call('pooler', values[0], {}, timeout=20)", path)

    def pause_halfway(self, client: "subprocess.Popen[bytes]", lock_holder: "subprocess.Popen[bytes]") -> None:
        eventually("it has reached the locked rows",
                   lambda: client.poll() is not None or self.primary.sql("SELECT pid FROM pg_locks WHERE NOT granted"))
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            pausing = pool.submit(self.post, "/pause")
            eventually("the pause has begun", lambda: self.pooler.evaluate(
                "from scalableapp.pooler import pgbouncer\nresult = any(one['paused'] for one in pgbouncer.show('DATABASES'))"))
            lock_holder.communicate()
            self.assertEqual(pausing.result(), {"drained": True})
        eventually("it waits", lambda: client.poll() is not None or get("pooler", "/waits")["clientsWaiting"])
        self.post("/resume")

    def try_driver(self, driver: Driver) -> tuple[collections.Counter[str], int, int]:
        """The outcomes, and how many even and odd rows are gone."""
        self.primary.sql(f"INSERT INTO notes SELECT generate_series(0, {ROWS - 1}) ON CONFLICT DO NOTHING")
        lock_holder = self.primary.session(f"host={self.primary.folder} user=app",
                                           f"BEGIN; SELECT FROM notes WHERE id > {ROWS // 2} FOR UPDATE;")
        url = f"postgresql://app:of-clients@{HOSTS['pooler']}/app?{driver.setting}".rstrip("?")
        with open(self.pooler.path("outcomes"), "wb") as out:
            client = self.start(*driver.command, stdout=out, env={
                "PATH": os.environ["PATH"], "DATABASE_URL": url, "ROWS": str(ROWS), "NODE_PATH": FETCHED + "/node_modules",
                "PYTHONPATH": f"{FETCHED}/python:{os.environ['DJANGO']}"})
        self.pause_halfway(client, lock_holder)
        self.assertEqual(client.wait(120), 0)
        outcomes = collections.Counter(MISSING if MISSING in line else line for line in self.pooler.read("outcomes").splitlines())
        even, odd = (ROWS // 2 - int(self.primary.sql(f"SELECT count(*) FROM notes WHERE id % 2 = {rest}")) for rest in (0, 1))
        print(f"SCENE | {driver.name} | {driver.setting} | {dict(outcomes)} | {even} rows that were only read are gone |", flush=True)
        return outcomes, even, odd

    def test_a_driver_works_or_fails_harmlessly(self) -> None:
        self.begin(pool_size=5)
        for driver in WORKING:
            with self.subTest(driver.name, setting=driver.setting):
                self.assertEqual(self.try_driver(driver), ({"ok": ROWS}, 0, ROWS // 2))
        self.assertFalse(self.is_reported())
        for driver in IN_TWO_TRANSACTIONS:
            with self.subTest(driver.name, setting=driver.setting):
                self.assertEqual(self.try_driver(driver), ({MISSING: ROWS}, 0, 0))
        eventually("the member reports it", self.is_reported)


if __name__ == "__main__":
    unittest.main()
