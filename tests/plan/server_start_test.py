"""How the servers' programs start with other networks, proxy variables and volumes. `AnyVolume` needs root."""
import contextlib
import http.server
import os
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from scalableapp import api_server, http_api, network, ownership, paths, termination
from scalableapp.backup.files import restic
from scalableapp.pooler import peers

PLAN = Path(__file__).resolve().parents[2] / "operator/plan"
OWNER, STRANGER = 4711, 4712


class Pod(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.message = self.folder / "termination-log"
        self.message.touch()
        self.enterContext(mock.patch.object(paths, "TERMINATION_LOG", str(self.message)))


class AnyCluster(Pod):
    def test_a_failure_leaves_its_cause_and_no_password(self):
        self.enterContext(mock.patch.dict(os.environ, AGENT_PASSWORD="hush"))
        for error, message in ((KeyError("a"), "KeyError: 'a'"), (SystemExit("no\nkey"), "no key"), (SystemExit(0), ""),
                               (OSError("hush at http://a:b@c"), "*** at http://***@c")):
            self.message.write_text("")
            for one in (error, SystemExit(message and "a later cause")):
                with self.assertRaises(type(one)), termination.reported():
                    raise one
            self.assertEqual(self.message.read_text(), message)

    def test_the_api_server_is_called_directly_and_named(self):
        closed, proxy = self.enterContext(socket.socket()), self.enterContext(socket.create_server(("127.0.0.1", 0)))
        closed.bind(("127.0.0.1", 0))
        port = closed.getsockname()[1]
        (self.folder / "token").touch()
        (self.folder / "ca.crt").symlink_to("/etc/ssl/certs/ca-certificates.crt")
        self.enterContext(mock.patch.object(api_server, "ACCOUNT", f"{self.folder}/"))
        self.enterContext(mock.patch.object(network, "LONGEST_WAIT_SECONDS", 0.1))
        self.enterContext(mock.patch.dict(os.environ, clear=True, KUBERNETES_SERVICE_HOST="127.0.0.1", KUBERNETES_SERVICE_PORT=str(port),
                                          HTTPS_PROXY=f"http://127.0.0.1:{proxy.getsockname()[1]}"))
        self.assertRaisesRegex(OSError, f"API server at 127.0.0.1:{port} .*refused", api_server.call, "pods", timeout=2)
        self.assertRaisesRegex(OSError, "API server at .*NetworkPolicies", api_server.require_connection)
        os.environ["KUBERNETES_SERVICE_HOST"] = "fd00::1"
        self.assertEqual(api_server.authority(), f"[fd00::1]:{port}")

    def test_only_outside_stores_get_the_proxy(self):
        self.enterContext(mock.patch.dict(os.environ, https_proxy="http://proxy"))
        for repository, outside in (("rest:https://shop-backup.ns.svc:8000/", False), ("s3:https://minio/b", False),
                                    ("s3:https://s3.a.svc.company.test/b", False), ("s3:https://s3.example/b", True), ("gs:b:/", True)):
            self.assertEqual("https_proxy" in restic.inherited_environment(repository), outside, repository)

    def test_a_kernel_without_ipv6(self):
        with mock.patch.object(socket, "has_dualstack_ipv6", lambda: False):
            with http_api.BoundedServer(0, http.server.BaseHTTPRequestHandler) as server:
                self.assertEqual(server.socket.family, socket.AF_INET)

    def test_a_dual_stack_pooler_takes_its_first_address(self):
        self.enterContext(mock.patch.object(peers, "HOSTS_FILE", self.folder / "hosts"))
        for order in (("fd00::7", "192.0.2.7"), ("192.0.2.7", "fd00::7")):
            peers.HOSTS_FILE.write_text("".join(f"{one}\t{socket.gethostname()}\n" for one in order))
            self.assertEqual(peers.own_address.__wrapped__(), order[0])


class AnyVolume(Pod):
    def data(self, name, mode=0o700):
        for path in (self.folder, self.message):
            path.chmod(0o777)
        out = self.folder / name
        out.mkdir()
        os.chown(out, OWNER, OWNER)
        out.chmod(mode)
        return out

    @contextlib.contextmanager
    def as_user(self, user):
        os.setresuid(user, user, 0)
        try:
            yield
        finally:
            os.setresuid(0, 0, 0)

    def test_postgresql_gets_the_mode_that_it_requires(self):
        for mode in (0o2770, 0o777, 0o500):
            data = self.data(str(mode), mode)
            with self.as_user(OWNER):
                ownership.require_owner(data, "database")
                ownership.restrict_mode(data)
            self.assertEqual(data.stat().st_mode & 0o7777, 0o700)

    def test_the_bundle_names_another_owner(self):
        private, shared = self.data("private"), self.data("shared", 0o777)
        with self.as_user(STRANGER):
            ownership.require_access(shared, "bucket")
            for check, data in ((ownership.require_owner, shared), (ownership.require_access, private)):
                self.assertRaisesRegex(PermissionError, f"user {OWNER}, and this pod runs as {STRANGER}", check, data, "bucket")

    def test_redis_and_rabbitmq_leave_the_data_of_another_owner(self):
        for script in (*PLAN.glob("cache/*.sh"), PLAN / "queue/start.sh"):
            text = script.read_text().replace("/var/lib/rabbitmq", str(self.folder)).replace("/dev/termination-log", str(self.message))
            (self.folder / script.name).write_text(text)
            (self.folder / script.name).chmod(0o755)
        for script, name in (("redis.sh", "redis"), ("sentinel.sh", "sentinel"), ("start.sh", "mnesia")):
            data, before = self.data(name), set(self.folder.rglob("*"))
            done = subprocess.run([self.folder / script], user=STRANGER, timeout=60, capture_output=True, cwd="/",
                                  env={"PATH": "/usr/bin:/bin", "FOLDER": self.folder, "POD": "a-0", "MEMBERS": ""})
            self.assertEqual(done.returncode, 1, done.stderr)
            self.assertIn(f"{data} belongs to user {OWNER}", self.message.read_text())
            self.assertEqual(set(self.folder.rglob("*")), before)


if __name__ == "__main__":
    if "AnyVolume" in sys.argv and os.getuid() != 0:
        print("SKIP: needs root, to own files as other users")
        sys.exit(77)
    unittest.main()
