#!/usr/bin/env -S python3 -B
"""traffic_test.py PROBE CASE: the probe's journeys and its relay, against servers of this test on loopback."""
import collections
import http.server
import json
import os
import socket
import socketserver
import subprocess
import sys
import threading
import time
import unittest
import urllib.parse
from typing import Any

PROBE = sys.argv[1]
PASSWORD = "p&ss w\u00f6rd"
PATIENCE = 60


class Case(unittest.TestCase):
    def serve(self, server: socketserver.ThreadingTCPServer) -> int:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server.server_address[1]

    def start(self, *arguments: str, **environment: str) -> "subprocess.Popen[str]":
        process = self.enterContext(subprocess.Popen([PROBE, *arguments], stdout=subprocess.PIPE, text=True, env=os.environ | environment))
        self.addCleanup(process.kill)
        return process


class Site(http.server.BaseHTTPRequestHandler):
    """A login form with a CSRF token, and a page that redirects a visitor without a session."""
    protocol_version = "HTTP/1.1"

    def respond(self, status: int, body: str = "", cookie: str = "seen=1") -> None:
        self.send_response(status)
        self.send_header("Set-Cookie", cookie + "; Path=/; HttpOnly")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())

    def do_GET(self) -> None:
        if self.path == "/login":
            self.respond(200, " " * 20000 + '<input name="token" value="t+1">')
        else:
            self.respond(200 if "session=7" in self.headers.get("Cookie", "") else 302)

    def do_POST(self) -> None:
        form = urllib.parse.parse_qs(self.rfile.read(int(self.headers["Content-Length"])).decode())
        if form == {"token": ["t+1"], "password": [PASSWORD]}:
            self.respond(302, cookie="session=7")
        else:
            self.respond(403)

    def log_message(self, *_: Any) -> None:
        pass


class Orders(Site):
    """POST adds an order, and GET shows their number. The path /busy has other visitors."""
    count = 1000

    def do_POST(self) -> None:
        Orders.count += 1
        self.respond(200)

    def do_GET(self) -> None:
        Orders.count += self.path == "/busy"
        self.respond(200, f'{{"done": {Orders.count:,}}}' if self.path != "/empty" else "{}")


class ClosingCheck(Case):
    def probe(self, path: str) -> "subprocess.Popen[str]":
        port = self.serve(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Orders))
        order = {"name": "order", "steps": [{"name": "post", "method": "POST", "path": "/orders"}]}
        books = {"name": "books", "closingCheck": True,
                 "steps": [{"name": "sum", "path": path, "expectBody": '"done": {{succeeded.order}}}'}]}
        return self.start(f"--url=http://127.0.0.1:{port}/", "--requests-per-second=10", "--duration-seconds=100",
                          "--journey=" + json.dumps(order), "--journey=" + json.dumps(books))

    def test_it_follows_the_load_and_counts_from_before_it(self) -> None:
        probe = self.probe("/sum")
        succeeded = 0
        for line in map(json.loads, probe.stdout or []):
            succeeded += line.get("tallies", {}).get("order", [0])[0]
            if line.get("second") == 1:
                probe.terminate()
            if line.get("closing", {}).get("steady"):
                self.assertGreaterEqual(succeeded, 20)
                self.assertEqual(line["closing"]["counted"], [succeeded])
                return
        self.fail("the probe ended without a closing check")

    def test_a_count_that_it_cannot_use_ends_the_probe_before_the_load(self) -> None:
        probes = {"count only what": self.probe("/busy"), "needs a number": self.probe("/empty")}
        for remedy, probe in probes.items():
            self.assertIn(remedy, json.loads(probe.communicate(timeout=PATIENCE)[0])["end"])


class Journeys(Case):
    def test_a_visitor_stays_logged_in_and_a_redirect_is_no_success(self) -> None:
        port = self.serve(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Site))
        cart = [{"name": "cart", "path": "/cart"}]
        member = {"name": "member", "secretName": "user", "timeoutSeconds": 10, "steps": cart, "login": [
            {"name": "form", "path": "/login", "capture": [{"name": "token", "after": 'name="token" value="'}]},
            {"name": "login", "method": "POST", "path": "/login", "body": "token={{token}}&password={{secret.password}}",
             "expectStatus": 302}]}
        stranger = {"name": "stranger", "timeoutSeconds": 10, "steps": cart}
        probe = self.start(f"--url=http://127.0.0.1:{port}/", "--requests-per-second=10", "--duration-seconds=3",
                           "--journey=" + json.dumps(member), "--journey=" + json.dumps(stranger), PROBE_JOURNEY_0_0=PASSWORD + "\n")
        log = probe.communicate(timeout=PATIENCE)[0]
        seconds = [line for line in map(json.loads, log.splitlines()) if "second" in line]
        counts: collections.Counter[str] = collections.Counter()
        failures: collections.Counter[str] = collections.Counter()
        for second in seconds:
            for name, (count, failed) in second["tallies"].items():
                counts[name] += count
                failures[name] += failed
        self.assertEqual(sum(second["sent"] for second in seconds), 30)
        self.assertEqual(sum(count for name, count in counts.items() if "/" in name), 30)
        self.assertGreater(counts["member/cart"], counts["member/login"])
        self.assertEqual(+failures, {"stranger": counts["stranger"], "stranger/cart": counts["stranger"]})
        self.assertNotIn("ss w", log)


class OddSite(Site):
    orders: collections.Counter[bytes] = collections.Counter()

    def do_GET(self) -> None:
        self.wfile.write(b"HTTP/1.1 103 Early Hints\r\nLink: </a.css>; rel=preload\r\n\r\n" * 2)
        self.respond(int(self.path[1:]))

    def do_POST(self) -> None:
        """Stores every order, and answers only those with an even key."""
        order = self.rfile.read(int(self.headers["Content-Length"]))
        self.orders[order] += 1
        if int(order) % 2 == 0:
            self.respond(201)
        else:
            self.close_connection = True


class Responses(Case):
    def seconds(self, path: str, *flags: str) -> list[dict[str, Any]]:
        port = self.serve(http.server.ThreadingHTTPServer(("127.0.0.1", 0), OddSite))
        probe = self.start(f"--url=http://127.0.0.1:{port}{path}", "--requests-per-second=25", "--duration-seconds=2",
                           "--timeout-milliseconds=10000", *flags)
        return [line for line in map(json.loads, probe.communicate(timeout=PATIENCE)[0].splitlines()) if "second" in line]

    def test_the_response_after_early_hints_counts(self) -> None:
        self.assertEqual([second["statusCodes"] for second in self.seconds("/500")], [[[500, 25]]] * 2)

    def test_redirects_of_a_fixed_request_are_counted(self) -> None:
        self.assertEqual([(second["ok"], second["tallies"]) for second in self.seconds("/302")], [(25, {":redirects": [25, 0]})] * 2)

    def test_a_post_without_a_response_fails_and_is_not_sent_again(self) -> None:
        journey = {"name": "j", "timeoutSeconds": 10, "steps": [{"name": "order", "method": "POST", "path": "/", "body": "{{unique}}"}]}
        seconds = self.seconds("/", "--journey=" + json.dumps(journey))
        self.assertEqual(list(OddSite.orders.values()), [1] * 50)
        self.assertEqual(sum(second["ok"] for second in seconds), 25)


class Echo(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        try:
            while data := self.request.recv(65536):
                self.request.sendall(data)
        except ConnectionError:
            pass  # the relay has reset it


class Relay(Case):
    def setUp(self) -> None:
        self.port = self.serve(socketserver.ThreadingTCPServer(("127.0.0.1", 0), Echo))
        with socket.socket() as reserved:  # stays bound until the relay listens, so that nothing else gets the port
            reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            reserved.bind(("", 0))
            self.control = f"--control-port={reserved.getsockname()[1]}"
            self.start("relay", f"--route=127.77.0.1=127.0.0.1:{self.port}", "--token=run", self.control)
            deadline = time.monotonic() + PATIENCE
            while self.enterContext(socket.socket()).connect_ex(("127.0.0.1", reserved.getsockname()[1])) != 0:
                self.assertLess(time.monotonic(), deadline)
                time.sleep(0.02)
        self.link = self.connect()
        self.assertEqual(self.echo(self.link), b"ping")

    def connect(self) -> socket.socket:
        return self.enterContext(socket.create_connection(("127.77.0.1", self.port), PATIENCE))

    def echo(self, link: socket.socket) -> bytes:
        link.sendall(b"ping")
        return link.recv(4)

    def disturb(self, effect: str, seconds: int, *flags: str, token: str = "run") -> "subprocess.Popen[str]":
        process = self.start("disturb", "--relay=127.0.0.1", self.control, f"--token={token}", f"--effect={effect}",
                             f"--duration-seconds={seconds}", *flags)
        assert process.stdout
        self.first_line = json.loads(process.stdout.readline())
        return process

    def test_a_large_stream_arrives_whole_and_a_half_close_passes(self) -> None:
        data = os.urandom(5_000_000)
        self.disturb("Delay", 600, "--delay-milliseconds=20")

        def send() -> None:
            self.link.sendall(data)
            self.link.shutdown(socket.SHUT_WR)
        threading.Thread(target=send, daemon=True).start()
        self.assertTrue(b"".join(iter(lambda: self.link.recv(65536), b"")) == data)

    def test_a_delay_holds_responses_back(self) -> None:
        self.disturb("Delay", 600, "--delay-milliseconds=400")
        began = time.monotonic()
        self.assertEqual(self.echo(self.link), b"ping")
        self.assertGreaterEqual(time.monotonic() - began, 0.4)

    def test_silence_ends_with_its_client(self) -> None:
        process = self.disturb("Silence", 600)
        links = [self.link, self.connect()]
        for link in links:
            link.settimeout(0.5)
            self.assertRaises(TimeoutError, self.echo, link)
        assert process.stdout
        self.assertIn({"relayed": 2}, (json.loads(line) for line, _ in zip(process.stdout, range(10))))
        process.kill()
        for link in links:
            link.settimeout(PATIENCE)
            self.assertEqual(link.recv(4), b"ping")

    def test_resets_hit_open_and_new_connections(self) -> None:
        self.disturb("Reset", 600)
        self.assertRaises(ConnectionResetError, self.link.recv, 4)
        self.assertRaises(ConnectionError, lambda: self.echo(self.connect()))

    def test_it_ends_by_itself_and_an_idle_connection_is_no_evidence(self) -> None:
        process = self.disturb("Silence", 1)
        assert process.stdout
        self.assertEqual([json.loads(line) for line in process.stdout][-2:], [{"relayed": 0}, {"end": "Finished"}])
        self.assertEqual(self.echo(self.link), b"ping")

    def test_another_token_disturbs_nothing(self) -> None:
        self.assertEqual(self.disturb("Reset", 600, token="other").wait(PATIENCE), 1)
        self.assertIn("failed", self.first_line["end"])
        self.assertEqual(self.echo(self.link), b"ping")


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], "-v", *sys.argv[2:]])
