"""sites_test.py PLUGIN [CLASS...]: real applications work behind the manual's rule for a whole site as they do without it.

Every visitor has an analytics cookie. `Rails` needs root.
"""
import contextlib
import functools
import http.client
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest
import urllib.parse
from pathlib import Path

from scene import Scene, wait_for
from planned_proxies import get

SITES = Path(__file__).resolve().with_name("sites")
EXAMPLES = SITES.parents[3] / "examples"
SPEC = {"loadBalancer": {"algorithm": "RoundRobin"},
        "cdn": {"paths": [{"match": "/*", "ttlFromOrigin": True, "bypassCookies": ["sessionid"], "compress": True}]}}


def fetched(name: str) -> Path:
    return Path(subprocess.check_output([SITES / "fetch", name], text=True).strip())


class Browser:
    """Keeps cookies and follows redirects, behind an Ingress that ends TLS."""

    def __init__(self, port: int) -> None:
        self.port, self.cookies = port, {"_ga": "1"}

    def open(self, path: str, headers: dict[str, str] | None = None, form: dict[str, str] | None = None) -> http.client.HTTPResponse:
        connection = http.client.HTTPConnection("127.0.0.1", self.port, 30)
        connection.request("POST" if form else "GET", path, form and urllib.parse.urlencode(form), {
            "Host": "shop.example", "X-Forwarded-Proto": "https", "Connection": "close",
            "Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items() if value.strip('"')),
            **({"Content-Type": "application/x-www-form-urlencoded"} if form else {}), **(headers or {})})
        response = connection.getresponse()
        self.cookies.update(line.split(";")[0].split("=", 1) for line in response.headers.get_all("Set-Cookie", []))
        if response.status != 302:
            return response
        response.close()
        return self.open(urllib.parse.urlsplit(response.headers["Location"]).path)

    def read(self, path: str, headers: dict[str, str] | None = None, form: dict[str, str] | None = None) -> str:
        return self.open(path, headers, form).read().decode()

    def await_hit(self, path: str) -> None:
        """The copy for all visitors is fetched after the first response."""
        wait_for(f"a copy of {path}", lambda: (response := self.open(path)).read() and response.headers["X-Cache"] == "HIT", 20)


class Site(Scene):
    @functools.cached_property
    def port(self) -> int:
        """Chosen after the download, during which another test could take it."""
        with socket.create_server(("127.0.0.1", 0)) as holder:
            return holder.getsockname()[1]

    def serve(self, command: list[object], environment: dict[str, str], health_path: str) -> list[int]:
        """Returns the application's port and the edge's."""
        process = self.enterContext(subprocess.Popen(list(map(str, command)), env={**os.environ, **environment}, process_group=0))
        self.addCleanup(os.killpg, process.pid, signal.SIGKILL)
        wait_for("the application", lambda: self.assertIsNone(process.poll()) or get(self.port, health_path)[0] == 200, 180)
        self.start({**SPEC, "web": {"health": {"path": health_path}}}, [self.port])
        return [self.port, self.proxy.port]

    def sign_in(self, port: int) -> Browser:
        alice, stranger = Browser(port), Browser(port)
        self.assertEqual((stranger.read("/save"), stranger.read("/notice")), ("Saved", ""))
        token = re.search(r'name="(\w+token)" value="([^"]+)"', alice.read("/account"))
        alice.read("/login")  # a second tab must not invalidate the form
        self.assertEqual(alice.read("/login", form={token[1]: token[2], "username": "alice", "password": "secret"}), "Signed in as alice")
        self.assertIn("<form", stranger.read("/account"))
        self.assertEqual(stranger.read("/"), "Welcome ")
        if port != self.port:
            Browser(port).await_hit("/")
        return alice


class Django(Site):
    def test_a_login(self) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory())
        environment = {"PYTHONPATH": f"{fetched('django')}:{EXAMPLES}/django:{SITES}", "DJANGO_SETTINGS_MODULE": "django_settings",
                       "SQLITE": f"{folder}/db", "SECRET_KEY": "test", "ALLOWED_HOSTS": "*", "DATABASE_URL": "sqlite://",
                       "QUEUE_URL": "memory://", "PYTHONPYCACHEPREFIX": folder, "HOME": folder}
        prepare = ("from django.core.management import call_command; from django.contrib.auth.models import User\n"
                   "for app in ('auth', 'sessions'): call_command('migrate', app, verbosity=0)\n"
                   "User.objects.create_user('alice', password='secret')")
        subprocess.run([sys.executable, "-m", "django", "shell", "-v0", "-c", prepare], env={**os.environ, **environment}, check=True)
        command = [sys.executable, "-m", "gunicorn", "words.wsgi", "--bind", f"127.0.0.1:{self.port}", "--threads", 4,
                   "--forwarded-allow-ips", "", "--log-level", "warning"]
        for port in self.serve(command, environment, "/healthz"):
            self.assertEqual(self.sign_in(port).read("/"), "Welcome alice")


@unittest.skipIf(os.geteuid() != 0, "chroot needs root")
class Rails(Site):
    def test_a_login(self) -> None:
        root = fetched("rails")
        folder = Path(self.enterContext(tempfile.TemporaryDirectory(dir=root)))
        shutil.copytree(EXAMPLES / "rails", folder, dirs_exist_ok=True)
        shutil.copy(SITES / "rails.ru", folder)
        environment = {"RAILS_ENV": "production", "SECRET_KEY_BASE": "test", "HOME": f"/{folder.name}", "PWD": "/", "LANG": "C.UTF-8",
                       "DATABASE_URL": "postgresql:///unused", "SESSION_URL": "unix:///unused"}
        command = ["chroot", root, "env", "-C", f"/{folder.name}", "puma", "--quiet", "--bind", f"tcp://127.0.0.1:{self.port}", "rails.ru"]
        for port in self.serve(command, environment, "/up"):
            alice = self.sign_in(port)
            tag = alice.open("/account").headers["ETag"]
            self.assertEqual(alice.open("/account", {"If-None-Match": tag}).status, 304)


class SocketIo(Site):
    def test_every_client_connects(self) -> None:
        environment, script = {"NODE_PATH": f"{fetched('socketio')}/node_modules"}, SITES / "socketio.js"
        for port in self.serve(["node", script, "serve", self.port], environment, "/healthz"):
            for transports in (["polling"], ["polling", "websocket"], ["websocket"]):
                answers = subprocess.check_output(["node", script, "visit", str(port), *transports], env={**os.environ, **environment})
                self.assertEqual(answers.decode().split("\n"), [f"_ga={number}" for number in range(10)], transports)


class Next(Site):
    def test_pages_assets_and_streams(self) -> None:
        folder = fetched("next")
        command = [folder / "node_modules/.bin/next", "start", folder, "--hostname", "127.0.0.1", "--port", self.port]
        for port in self.serve(command, {"NEXT_TELEMETRY_DISABLED": "1"}, "/robots.txt"):
            browser = Browser(port)
            script = re.search(r'src="(/_next/static/[^"]+)"', browser.read("/"))[1]
            for _ in range(2):
                self.assertEqual(browser.open("/?_rsc", {"RSC": "1"}).headers["Content-Type"], "text/x-component")
                self.assertIn("<p>Welcome</p>", browser.read("/?_rsc"))
            for cart in "12":
                browser.cookies["cart"] = cart
                self.assertIn(f"Cart of {cart}", browser.read("/account"))
                with contextlib.closing(browser.open("/events")) as stream:
                    self.assertEqual(stream.readline().decode(), f"_ga=1; cart={cart}\n")
            tag = browser.open("/robots.txt").headers["ETag"]
            self.assertEqual(browser.open("/robots.txt", {"If-None-Match": tag}).status, 304)
        for path in ("/", script):
            browser.await_hit(path)


if __name__ == "__main__":
    unittest.main()
