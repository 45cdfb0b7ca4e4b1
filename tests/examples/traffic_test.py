"""traffic_test.py SHOP: the shop's WebSocket works, and the visitors of the long test AsAUser notice each thing that they are to judge."""
import argparse
import http.server
import socket
import subprocess
import sys
import threading
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "cluster/test"))
import traffic  # noqa: E402

SHOP = sys.argv.pop(1)
STRICT = argparse.Namespace(may_fail=[], outage=0, websocket_ends=0)
traffic.PAUSE = 0.02


class Visitors(traffic.Traffic):
    def problems(self) -> list[str]:
        """Each visitor has had a few rounds by the end."""
        running = threading.Thread(target=self.run, args=[None])
        running.start()
        while min(map(len, self.results.values())) < 12:
            self.over.wait(0.01)
        self.over.set()
        running.join()
        return traffic.judge(self, STRICT)


class WithTheShop(unittest.TestCase):
    def setUp(self) -> None:
        self.shop = self.enterContext(subprocess.Popen([SHOP, "--port", "0"], stdout=subprocess.PIPE, env={}))
        self.addCleanup(self.shop.kill)
        self.port = int(self.shop.stdout.readline().split()[-1])

    def test_only_orders_fail_without_a_database(self) -> None:
        self.assertEqual(Visitors("127.0.0.1", self.port).problems(), ["order: the last request did not succeed"])

    def test_a_shop_that_stops_closes_its_websockets_and_cuts_off_no_request(self) -> None:
        websocket = traffic.WebSocket("127.0.0.1", self.port)
        self.addCleanup(websocket.close)
        websocket.echo()
        self.shop.terminate()
        self.assertEqual(self.shop.wait(), 0)
        self.assertRaises(traffic.ERRORS, websocket.echo)

    def test_a_websocket_that_ends_is_counted(self) -> None:
        visitors = traffic.Traffic("127.0.0.1", self.port)
        echo = traffic.WebSocket.echo

        def echo_and_kill(websocket: traffic.WebSocket) -> None:
            try:
                echo(websocket)
            except traffic.ERRORS:
                visitors.over.set()
                raise
            self.shop.kill()

        self.addCleanup(setattr, traffic.WebSocket, "echo", echo)
        traffic.WebSocket.echo = echo_and_kill
        visitors.hold_websocket()
        self.assertIn("the open WebSocket may end 0 times", traffic.judge(visitors, STRICT))


class Forgetful(http.server.BaseHTTPRequestHandler):
    """Acknowledges orders and stores none, has no WebSocket, and closes each connection."""

    def answer(self, status: int) -> None:
        self.send_response_only(status)
        self.end_headers()
        self.wfile.write(b'{"version": "1"}')

    def do_GET(self) -> None:
        self.answer(200 if self.path in ("/", "/products") else 404)

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.answer(201)


class Abrupt(Forgetful):
    """Closes each connection without announcing it."""
    protocol_version = "HTTP/1.1"

    def answer(self, status: int) -> None:
        self.wfile.write(b'HTTP/1.1 %d OK\r\nContent-Length: 16\r\n\r\n{"version": "1"}' % status)
        self.connection.shutdown(socket.SHUT_WR)
        self.close_connection = True


class WithFaults(unittest.TestCase):
    def problems(self, handler: type[Forgetful]) -> str:
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        return "\n".join(Visitors("127.0.0.1", server.server_port).problems())

    def test_lost_orders_a_refused_websocket_and_connections_that_are_not_kept(self) -> None:
        self.assertRegex(self.problems(Forgetful), r"^websocket: .*\nacknowledged orders are missing.*\nconnections are not kept$")

    def test_a_kept_connection_that_is_cut_off(self) -> None:
        self.assertIn("products: ", self.problems(Abrupt))

    def test_an_outage_may_last_as_long_as_allowed(self) -> None:
        results = [traffic.Result(began, 0, failed) for began, failed in [(0, False), (1, True), (5, False), (9, True), (10, False)]]
        self.assertEqual(traffic.judge_requests("page", results, 8), [])
        self.assertEqual(traffic.judge_requests("page", results, 7), ["page: requests may fail for 7 s"])
        self.assertEqual(traffic.judge_requests("page", results, None), ["page: no request may fail"])
        self.assertEqual(traffic.judge_requests("page", results[:-1], 8), ["page: the last request did not succeed"])


unittest.main(buffer=True)
