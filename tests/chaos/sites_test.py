#!/usr/bin/python3 -B
"""sites_test.py PROBE django|rails [TEST]: the journeys of examples/chaos against the example application and PostgreSQL.
The orders that the probe counts as successes must be the rows in the database. Everything runs in namespaces of the test."""
import collections
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import time
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

import yaml

TOP = Path(__file__).resolve().parents[2]
PROBE, NAME = os.path.abspath(sys.argv[1]), sys.argv[2]
ROOT = Path("/dev/shm/root")
PASSWORD = "a&b=c d"
PATIENCE = 300
# A real password hash takes a second of CPU, and on a busy machine more than a journey's longest timeout.
DJANGO_SETTINGS = 'from words.settings import *\nPASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]\n'
RAILS_USER = f"ActiveModel::SecurePassword.min_cost = true; User.create!(name: 'tester', password: '{PASSWORD}')"


class Site(NamedTuple):
    port: int
    prepare: list[list[str]]
    orders: str
    sessions: str


SITE = {
    "django": Site(8000, [["python", "manage.py", "migrate"],
                          ["python", "manage.py", "createsuperuser", "--no-input", "--username=tester", "--email=tester@example.com"]],
                   "words_order", "django_session"),
    "rails": Site(3000, [["bin/rails", "db:migrate"], ["bin/rails", "runner", RAILS_USER]], "orders", "sessions"),
}[NAME]
ENVIRONMENT = {"PATH": "/usr/local/bin:/usr/bin:/usr/sbin", "HOME": "/tmp", "LANG": "C.UTF-8", "RAILS_ENV": "production",
               "SECRET_KEY": "test", "SECRET_KEY_BASE": "test", "ALLOWED_HOSTS": "127.0.0.1", "DJANGO_SUPERUSER_PASSWORD": PASSWORD,
               "DATABASE_URL": "postgresql://postgres@127.0.0.1/postgres", "QUEUE_URL": "memory://", "SESSION_URL": "redis://127.0.0.1",
               "DJANGO_SETTINGS_MODULE": "test_settings"}


def sql(statement: str) -> str:
    return subprocess.check_output(["psql", ENVIRONMENT["DATABASE_URL"], "-XAtqc", statement], text=True, timeout=PATIENCE).strip()


def in_image(command: list[str]) -> list[str]:
    return ["chroot", str(ROOT), "env", "-C", "/app", *command]


def start_database() -> None:
    programs = max(Path("/usr/lib/postgresql").glob("*/bin/initdb")).parent
    for command in (["initdb", "--no-sync", "--auth=trust", "--encoding=UTF8", "--locale=C"],
                    ["pg_ctl", "start", "-l", "/dev/shm/postgres.log", "-o", "-k /dev/shm -h 127.0.0.1"]):
        subprocess.run([programs / command[0], *command[1:], "-D", "/dev/shm/data"], user="postgres", cwd="/", check=True,
                       stdout=subprocess.DEVNULL)


def assemble_image(libraries: Path) -> None:
    for folder in ("tmp", "dev", "app"):
        (ROOT / folder).mkdir(parents=True)
    subprocess.run(["mount", "--bind", "/dev", ROOT / "dev"], check=True)
    for entry in libraries.iterdir():
        if entry.is_symlink():
            (ROOT / entry.name).symlink_to(entry.readlink())
        elif entry.name in ("usr", "etc", "var"):
            (ROOT / entry.name).mkdir()
            subprocess.run(["mount", "--bind", "--read-only", entry, ROOT / entry.name], check=True)
    for source in (libraries / "app", TOP / "examples" / NAME):
        if source.exists():
            shutil.copytree(source, ROOT / "app", dirs_exist_ok=True)
    (ROOT / "app/test_settings.py").write_text(DJANGO_SETTINGS)


class Orders(unittest.TestCase):
    server: "subprocess.Popen[bytes]"

    @classmethod
    def setUpClass(cls) -> None:
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        subprocess.run(["mount", "-t", "tmpfs", "none", "/dev/shm"], check=True)
        start_database()
        assemble_image(Path(os.environ["LIBRARIES"]))
        for command in SITE.prepare:
            subprocess.run(in_image(command), env=ENVIRONMENT, check=True, stdout=subprocess.DEVNULL)
        command = json.loads(re.findall("^CMD (.*)", (ROOT / "app/Dockerfile").read_text(), re.M)[0])
        cls.server = subprocess.Popen(in_image(command), env=ENVIRONMENT, stdout=subprocess.DEVNULL)
        cls.addClassCleanup(cls.server.wait)
        cls.addClassCleanup(cls.server.kill)
        deadline = time.monotonic() + PATIENCE
        while cls.server.poll() is None and time.monotonic() < deadline:
            try:
                with socket.create_connection(("127.0.0.1", SITE.port), PATIENCE) as link:
                    link.sendall(b"GET /healthz HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n")
                    link.recv(1)
                return
            except ConnectionError:
                time.sleep(0.2)
        raise AssertionError("the application did not start")

    def setUp(self) -> None:
        self.load: dict[str, Any] = yaml.safe_load((TOP / f"examples/chaos/{NAME}-orders.yaml").read_text())["spec"]["load"]
        self.journey = self.load["journeys"][0] | {"timeoutSeconds": 10}
        self.succeeded: collections.Counter[str] = collections.Counter()
        self.failed: collections.Counter[str] = collections.Counter()
        sql(f"TRUNCATE {SITE.orders}")

    def order_around(self, change: Callable[[], object]) -> None:
        """Orders until 10 have succeeded, makes the change, and goes on for 30 more."""
        words = [PROBE, f"--url=http://127.0.0.1:{SITE.port}/", f"--requests-per-second={self.load['requestsPerSecond']}",
                 f"--duration-seconds={PATIENCE}", "--journey=" + json.dumps(self.journey),
                 *(f"--header={one['name']}: {one['value']}" for one in self.load.get("headers", []))]
        enough = None
        with subprocess.Popen(words, stdout=subprocess.PIPE, env={"PROBE_JOURNEY_0_0": PASSWORD, "PROBE_JOURNEY_0_1": "tester"}) as probe:
            assert probe.stdout
            for line in probe.stdout:
                for name, (count, failed) in json.loads(line).get("tallies", {}).items():
                    self.succeeded[name] += count - failed
                    self.failed[name] += failed
                if enough is None and self.succeeded["checkout/order"] >= 10:
                    change()
                    enough = int(sql(f"SELECT count(*) FROM {SITE.orders}")) + 30
                if self.succeeded["checkout/order"] >= (enough or 10) or self.failed["checkout"] > 100:
                    probe.terminate()
        print(f"succeeded {dict(self.succeeded)}, failed {dict(+self.failed)}", flush=True)
        self.assertGreaterEqual(self.succeeded["checkout/order"], 40)
        self.assertEqual(sql(f"SELECT count(*), count(DISTINCT item) FROM {SITE.orders}"),
                         "{0}|{0}".format(self.succeeded["checkout/order"]))

    def lose_sessions(self) -> None:
        self.order_around(lambda: sql(f"TRUNCATE {SITE.sessions}"))
        self.assertGreater(self.failed["checkout"], 0)
        self.assertLessEqual(self.failed["checkout"], self.succeeded["checkout/sign-in"], "a lost session costs one journey")

    def test_at_rest(self) -> None:
        self.order_around(lambda: None)
        self.assertEqual(+self.failed, {})

    def test_when_slow(self) -> None:
        self.addCleanup(sql, "DROP FUNCTION IF EXISTS slow CASCADE")
        self.order_around(lambda: sql(f"""
            CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.5); RETURN new; END';
            CREATE TRIGGER slow BEFORE INSERT ON {SITE.orders} FOR EACH ROW EXECUTE FUNCTION slow()"""))
        self.assertEqual(+self.failed, {})
        self.assertGreater(self.succeeded["checkout/sign-in"], 2, "five orders a second keep more than two sessions busy")
        self.assertEqual(self.succeeded["checkout:shared"], 0)

    def test_with_the_sessions_flushed(self) -> None:
        self.lose_sessions()

    def test_with_the_sessions_flushed_and_a_step_that_expects_only_302(self) -> None:
        order = self.journey["steps"][0]
        self.journey["steps"] = [{key: order[key] for key in ("name", "method", "path", "body")} | {"expectStatus": 302}]
        self.lose_sessions()
        self.assertEqual(self.succeeded[":redirects"], self.succeeded["checkout/order"])


def enter_namespaces() -> None:
    if subprocess.run([TOP / "tests/bundle/can-run"], check=False).returncode != 0:
        sys.exit(77)
    libraries = subprocess.check_output([TOP / "tests/e2e/examples/image", NAME, "--libraries"], text=True).strip()
    os.execvpe("unshare", ["unshare", "--net", "--ipc", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc", *sys.argv],
               os.environ | {"LIBRARIES": libraries})


if __name__ == "__main__":
    if os.getpid() != 1 or "LIBRARIES" not in os.environ:
        enter_namespaces()
    unittest.main(argv=[sys.argv[0], "-v", *sys.argv[3:]])
