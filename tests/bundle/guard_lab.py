"""A primary with its guard, and the operator's part in a guarded migration."""
import contextlib
import json
import os
import subprocess
import unittest.mock
from collections.abc import Iterator
from typing import Any

from lab import HOSTS, Lab, Pod, eventually, get, sh
from scalableapp import contract, http_api

HERE = os.path.dirname(os.path.abspath(__file__))
APPLICATION = "postgresql://app:of-the-app@pg/app"
MIGRATION = "postgresql://app-migration:of-the-job@pg/app"
COLLECTS = "shared_preload_libraries=pg_stat_statements"


class Member(Pod):
    def __init__(self, lab: Lab, name: str, role: str) -> None:
        super().__init__(lab, name, HOSTS[name])
        self.name = name
        self.state: dict[str, Any] = {"role": role, "others": [], "settings": {}}

    def tell(self, **changes: Any) -> None:
        self.state.update(changes)
        self.write("state.json", json.dumps(contract.encode(self.state)))

    def start_agent(self) -> None:
        self.tell()
        with open(os.path.join(HERE, "guard_stand_in.py"), encoding="utf-8") as file:
            self.agent = self.start(self.lab.python, "-I", self.write("agent.py", file.read()), self.path("state.json"), self.data)
        eventually("the agent answers", self.tag)

    def tag(self) -> contract.GuardTag:
        return contract.parse(contract.GuardTag, get(self.name, "/guard"))

    def noted(self) -> str:
        return str(json.loads(self.read("statement-counts.json"))["release"])


class GuardLab(Lab):
    maxDiff = 2000
    settings: tuple[str, ...] = (COLLECTS,)

    def setUp(self) -> None:
        super().setUp()
        self.enterContext(unittest.mock.patch.dict(os.environ, AGENT_PASSWORD="agent-password"))
        self.primary = Member(self, "pg", "primary")
        self.primary.create_database(*self.settings)
        self.primary.sql("ALTER ROLE app PASSWORD 'of-the-app'")
        self.members = [self.primary]
        self.primary.start_agent()
        self.count = 0
        self.roll_out()

    def add_standby(self) -> Member:
        standby = Member(self, "pg-s1", "replica")
        sh("pg_basebackup", "-h", self.primary.folder, "-U", "postgres", "-D", standby.data, "-R", "-c", "fast", "-N", **standby.options())
        standby.start_postgres(*self.settings)
        standby.start_agent()
        self.members.append(standby)
        self.primary.tell(others=[standby.name])
        self.roll_out()
        return standby

    def send(self, run: contract.GuardedRun | None) -> None:
        for member in self.members:
            member.tell(settings=contract.MemberSettings(guard=contract.Guard(self.release, run)))

    def roll_out(self) -> None:
        self.count += 1
        self.release = f"release-{self.count}"
        self.send(None)
        eventually("the members have noted the counts", lambda: all(member.noted() == self.release for member in self.members))

    def await_step(self, step: str) -> contract.GuardTag:
        return eventually("the guard is at " + step, lambda: (tag := self.primary.tag()).step == step and tag.id == self.current.id and tag)

    def begin(self, accept: bool = False, seconds: int = 2) -> None:
        self.count += 1
        self.current = contract.GuardedRun(f"run-{self.count}", seconds, accept)
        self.send(self.current)

    def send_password(self) -> None:
        # Patroni answers with plain text.
        with self.assertRaisesRegex(OSError, "invalid answer"):
            http_api.call(self.primary.name, "/password", {"role": "app-migration", "password": "of-the-job"})

    def arm(self, **options: Any) -> contract.GuardTag:
        self.begin(**options)
        self.await_step("NeedsPassword")
        self.send_password()
        return self.await_step("Ready")

    def disarm(self) -> list[contract.GuardFinding]:
        self.send(None)
        return list(self.await_step("Disarmed").findings or ())

    @contextlib.contextmanager
    def guarded(self, **options: Any) -> Iterator[list[contract.GuardFinding]]:
        """The list has the findings afterwards."""
        findings: list[contract.GuardFinding] = []
        self.basis = self.arm(**options)
        try:
            yield findings
        finally:
            findings += self.disarm()

    def psql(self, url: str, *commands: str) -> "subprocess.CompletedProcess[str]":
        return self.primary.run("psql", url, "-vON_ERROR_STOP=1", "-Atq", *("-c" + one for one in commands))

    def succeed(self, url: str, *commands: str) -> str:
        done = self.psql(url, *commands)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.strip()

    def refused(self, *commands: str, url: str = MIGRATION) -> str:
        done = self.psql(url, *commands)
        self.assertIn("the migration would break the running release: ", done.stderr)
        return done.stderr.split("release: ")[1].split("\n")[0]

    def dump(self) -> list[str]:
        """With data, owners and privileges. Without the values of sequences, which no rollback takes back."""
        text = sh("pg_dump", "-h", self.primary.folder, "-U", "postgres", "app", **self.primary.options())
        return [line for line in text.split("\n") if not line.startswith(("\\", "SELECT pg_catalog.setval"))]
