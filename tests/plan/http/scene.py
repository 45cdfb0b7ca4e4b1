"""An origin whose responses a test chooses, behind the planned proxies on loopback."""
import contextlib
import http.client
import http.server
import os
import re
import subprocess
import sys
import threading
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "bench/lib"))
from planned_proxies import HAPROXY, Proxy, wait_for  # noqa: E402, F401

PLUGIN = sys.argv.pop(1)
os.environ["EDGE_KEY"] = "key"


def haproxy_version():
    return tuple(map(int, re.search(r"version (\d+)\.(\d+)", subprocess.check_output([HAPROXY, "-v"], text=True)).groups()))


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

    def do_GET(self):
        if self.path == "/healthz":
            return self.reply()
        self.server.requests.append(self.headers)
        with contextlib.suppress(OSError):
            self.server.respond(self)

    do_POST = do_HEAD = do_GET

    def begin(self, headers, status=200):
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()

    def reply(self, headers=None, body=b"ok", status=200):
        self.begin({"Content-Length": len(body), **(headers or {})}, status)
        self.wfile.write(b"" if self.command == "HEAD" else body)

    def chunk(self, data):
        self.wfile.write(b"%x\r\n%s\r\n" % (len(data), data))

    def log_message(self, *_):
        pass


class Origin(http.server.ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.requests, self.respond = [], Handler.reply
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def handle_error(self, *_):
        """Proxies reset their connections."""

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()


class Scene(unittest.TestCase):
    def setUp(self):
        self.origin = self.enterContext(Origin())

    def needs_haproxy(self, *series):
        if haproxy_version() < series:
            self.skipTest("needs HAProxy %d.%d" % series)

    def start(self, spec, ports=None, **options):
        """The load balancer if the spec has one, and the edge in front of it."""
        ports = ports or [self.origin.server_port]
        if "cdn" in spec and "algorithm" in spec.get("loadBalancer", {}):
            ports = [self.enterContext(Proxy(PLUGIN, spec, ports, name="shop-lb")).port]
        self.proxy = self.enterContext(Proxy(PLUGIN, spec, ports, **options))

    def sends(self, headers, body=b"ok", status=200):
        self.origin.respond = lambda request: request.reply(headers, body, status)

    def open(self, path="/", headers=None, method="GET", source="127.0.0.1", body=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.proxy.port, 30, (source, 0))
        self.addCleanup(connection.close)
        connection.request(method, path, body, headers or {})
        return connection.getresponse()

    def ask(self, *arguments, **options):
        response = self.open(*arguments, **options)
        response.body, response.cache = response.read(), response.getheader("X-Cache")
        return response

    def ask_until_hit(self, *arguments, **options):
        """A refill ends after the visitor's response, and only a few requests for a marked URL fill the cache."""
        for _ in range(1000):
            if (response := self.ask(*arguments, **options)).cache == "HIT":
                return response
        self.fail(f"never cached: {arguments}")
