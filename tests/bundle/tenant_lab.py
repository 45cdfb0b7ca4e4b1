"""The paths between an application and its data. The method of each yields where the application's clients connect afterwards, or
raises Refused."""
import contextlib
import dataclasses
import itertools
import json
import os
import shutil
import subprocess
from collections.abc import Iterator
from typing import Any

from backup_test import RESTORE, VolumeBackups
from copy_test import answer_of, run_program
from lab import HOSTS, POSTGRES, Pod, eventually, get, sh
from scalableapp import contract
from tenant_features import TENANTS, Application
from tenant_script import Step

MAJOR = int(POSTGRES.split("/")[-2])
QUIET = "log_min_messages=log"  # many steps fail on purpose
SOURCE = "postgresql://{0}:of-{0}@source/shop"
FOLLOW_LOGINS = "from scalableapp import logins\nlogins.bring_in_line(logins.Binding('', {}, ''), True)"
IMPORT = """
import time
from scalableapp.mover import importer
importer.POLL_SECONDS = 0
one, request, deadline = importer.Importer(), '', time.monotonic() + 120
while time.monotonic() < deadline:
    one.follow(contract.Import('first', request), True)
    result = one.tag()
    if result.step == 'Done' or result.refusal or (result.problem and result.step == 'Checking'):
        break
    request = 'Cutover 1' if result.step == 'Following' else ''
    time.sleep(0.1)"""
UPGRADE = """
from scalableapp.upgrade import convert, job
try:
    convert.convert(*values)
except job.Refusal as refusal:
    result = str(refusal)"""


class Refused(Exception):
    pass


@dataclasses.dataclass
class Destination:
    server: Pod
    address: dict[str, str]
    left_out: list[str] = dataclasses.field(default_factory=list)  # what the path says that it does not carry
    console: dict[str, str] | None = None  # the address of PgBouncer's


def directly(server: Pod, database: str = "app", user: str = "app") -> Destination:
    return Destination(server, {"host": server.folder, "dbname": database, "user": user})


def planned_pooler(pooler: dict[str, Any]) -> Any:
    """Returns the settings of a pooler pod. pooler: `database.pooler`."""
    manifest = {"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp",
                "metadata": {"name": "shop", "namespace": "default", "uid": "shop-uid"},
                "spec": {"web": {"image": "shop:1"}, "database": {"pooler": pooler}}}
    template = json.loads(sh(os.environ["PLANNED"], input=json.dumps(manifest)))["Deployment/shop-pooler"]["spec"]["template"]
    return json.loads(template["metadata"]["annotations"]["scalableapp.dev/settings.json"])


def start_pooler(pod: Pod, pooler: dict[str, Any]) -> "subprocess.Popen[bytes]":
    on_loopback = {"writeHost": "pg", "readHost": "pg", "secondHost": None, "peersHost": None, "hasSigner": False}
    pod.mount("pooler", {"username": "app", "password": "of-clients", "database": "app"})
    process = pod.start(*pod.module("pooler.main", planned_pooler(pooler) | on_loopback))
    eventually("the pooler is ready", lambda: get(pod.address, "/ready") == {})
    return process


class TenantLab(VolumeBackups):
    """`plain` is a PostgreSQL that no program of the bundle changes, except as an import's source. `primary` is the operator's."""

    def setUp(self) -> None:
        super().setUp()
        self._numbers = itertools.count()
        self._installed: dict[Pod, Application] = {}
        self._backed_up: Application | None = None
        self._empty: dict[int, str] = {}  # a new data directory, by version
        self.primary.sql("ALTER SYSTEM SET " + QUIET, "SELECT pg_reload_conf()")
        self.plain = Pod(self, "plain", HOSTS["source"])
        self.plain.create_database("wal_level=logical", QUIET)
        self.plain.sql("CREATE ROLE shop LOGIN REPLICATION PASSWORD 'of-shop'", "CREATE ROLE web LOGIN PASSWORD 'of-web'",
                       "CREATE ROLE admin LOGIN REPLICATION BYPASSRLS PASSWORD 'of-admin' IN ROLE shop")
        self._player = shutil.copy(os.path.join(os.path.dirname(__file__), "tenant_player.py"), self.plain.folder)

    def play(self, steps: list[Step], at: Destination, keeps: list[str] | None = None) -> list[str]:
        wish = {"steps": [dataclasses.asdict(one) for one in steps], "address": at.address, "keeps": keeps,
                "observer": directly(at.server, "postgres", "postgres").address, "console": at.console}
        return list(json.loads(sh(self.python, "-I", self._player, input=json.dumps(wish), timeout=90, **self.plain.options())))

    def install(self, server: Pod, application: Application) -> Destination:
        """Replaces the server's previous application."""
        names = application.names
        if self._installed.get(server) != application:
            self._installed.pop(server, None)
            of_server = ("ALTER SYSTEM RESET ALL", "ALTER ROLE shop RESET ALL", "ALTER ROLE web RESET ALL") if server is self.plain else ()
            server.sql("SET client_min_messages = warning", *(f"DROP DATABASE IF EXISTS {name} WITH (FORCE)" for name in ("app", "shop")),
                       *(f"DROP ROLE IF EXISTS tenant{number}" for number in TENANTS), "ALTER ROLE app RESET ALL", *of_server,
                       application.creation(), database="postgres")
            server.sql("SET client_encoding = UTF8", *application.statements(), "RESET ROLE", "SELECT pg_reload_conf()",
                       database=names.database)
            self._installed[server] = application
        return directly(server, names.database, names.login)

    @contextlib.contextmanager
    def temporary_pod(self) -> Iterator[Pod]:
        pod = Pod(self, f"pod-{next(self._numbers)}", HOSTS["pg-s1"])
        pod.mount("restore-ca", self.authority)
        try:
            yield pod
        finally:
            if hasattr(pod, "server") and pod.server.poll() is None:
                pod.stop_postgres()
            shutil.rmtree(pod.folder)

    @contextlib.contextmanager
    def new_database(self, major: int = MAJOR) -> Iterator[Pod]:
        with self.temporary_pod() as pod:
            pod.environment["PATH"] = f"/usr/lib/postgresql/{major}/bin:{pod.environment['PATH']}"
            if major not in self._empty:
                pod.create_database()
                pod.stop_postgres()
                self._empty[major] = shutil.move(pod.data, os.path.join(self.folder, f"empty-{major}"))
            sh("cp", "-a", self._empty[major], pod.data)
            pod.start_postgres("wal_retrieve_retry_interval=200ms", "wal_receiver_status_interval=1s", QUIET)
            yield pod

    def back_up(self, application: Application) -> None:
        self.install(self.primary, application)
        if self._backed_up != application:
            self.ask("now")
            self._backed_up = application

    @contextlib.contextmanager
    def pooled(self, application: Application, **pooler: Any) -> Iterator[Destination]:
        self.install(self.primary, application)
        self.primary.evaluate(FOLLOW_LOGINS)
        with self.temporary_pod() as pod:
            process = start_pooler(pod, pooler)
            try:
                yield Destination(self.primary, {"host": pod.address, "dbname": "app", "user": "app", "password": "of-clients"},
                                  console={"host": pod.path("work"), "dbname": "pgbouncer", "user": "pgbouncer"})
            finally:
                self.end(process)

    @contextlib.contextmanager
    def imported(self, application: Application) -> Iterator[Destination]:
        """Every other seed replicates with a login that no policy binds, and the others with the tables' owner."""
        self.install(self.plain, application)
        replicates = "admin" if application.seed % 2 else application.names.owner
        try:
            with self.new_database() as pod:
                pod.mount("import", {"uri": SOURCE.format(replicates)})
                if replicates != application.names.login:
                    pod.mount("import-login", {"uri": SOURCE.format(application.names.login)})
                tag = pod.evaluate(IMPORT)
                if tag["step"] == "Checking" or tag.get("refusal"):
                    raise Refused(tag.get("refusal") or tag["problem"])
                self.assertEqual((tag["step"], tag["problem"], tag.get("warning")), ("Done", "", None))
                yield directly(pod)
        finally:
            del self._installed[self.plain]  # the cutover has closed it

    @contextlib.contextmanager
    def restored(self, application: Application) -> Iterator[Destination]:
        """Every other seed restores as a copy does whose backups are in an object store."""
        self.back_up(application)
        with self.temporary_pod() as pod:
            pod.environment["SCALABLEAPP_COPY"] = "true" if application.seed % 2 else ""
            if not pod.evaluate(RESTORE, contract.Restore(self.source, "", "default/new"), pod.data):
                raise Refused(pod.read("last-words"))
            pod.start_postgres()
            pod.evaluate(FOLLOW_LOGINS)
            yield directly(pod)

    def stream_of_backup(self) -> bytes:
        with self.temporary_pod() as pod:
            pod.evaluate("from scalableapp.backup import restore\nrestore.sign_certificate()")
            process = pod.start(*pod.module("copies.source", contract.RehearsalSettings(self.repository, pod.data, "")), "")
            try:
                eventually("the backup is restored", lambda: process.poll() is not None or pod.read("work/copy-ready"))
                self.assertIsNone(process.poll())
                dumped = run_program(pod, "dump", "app")
            finally:
                process.terminate()
                process.wait()
        if not (answer := answer_of(dumped.stderr))["done"]:
            raise Refused(answer["error"])
        return dumped.stdout

    @contextlib.contextmanager
    def copied(self, application: Application) -> Iterator[Destination]:
        """The copy starts with the default locale, because an imported or restored database need not name its own in the spec."""
        self.back_up(application)
        stream = self.stream_of_backup()
        with self.new_database() as pod:
            if not (answer := answer_of(run_program(pod, "load", given=stream).stderr))["done"]:
                raise Refused(answer["error"])
            yield dataclasses.replace(directly(pod), left_out=answer["leftOut"])

    @contextlib.contextmanager
    def upgraded(self, application: Application, major: int) -> Iterator[Destination]:
        with self.new_database(major) as pod:
            self.install(pod, application)
            pod.stop_postgres()
            programs, _, pod.environment["PATH"] = pod.environment["PATH"].partition(":")
            old, pod.data = pod.data, pod.path("upgraded")
            about = {"programs": programs, "system": "another", "libraries": {"libc": "glibc 2.31"}}  # so indexes are rebuilt
            if refusal := pod.evaluate(UPGRADE, old, pod.data, about, "--link"):
                raise Refused(refusal)
            pod.write("upgraded/pg_hba.conf", "local all all trust\n")
            pod.start_postgres(QUIET)
            yield directly(pod)
