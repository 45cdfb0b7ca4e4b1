"""reuse_test.py PLUGIN: no request fails by the connection that the load balancer reuses for it."""
import contextlib
import http.client
import re
import unittest

from scene import PLUGIN, Handler, Proxy, Scene
from planned_proxies import UPGRADE, ask, echoes

BALANCER = {"loadBalancer": {"algorithm": "LeastConnections"}}
WITH_EDGES = {**BALANCER, "cdn": {"paths": [{"match": "/static/*", "ttlSeconds": 60}]}}
PAGE = b"<p>page</p>\n" * 20


class Slots(Proxy):
    """Keeps the server-template, because HAProxy does not give each of its servers every option that a plain server gets."""

    def localized(self, text: str) -> str:
        template = rf"\1 1-4 127.0.0.1:{self.web_ports[0]}"
        text = re.sub(r"    server-(template \S+) \S+ \S+", "    KEPT-" + template, text)
        return super().localized(text).replace("KEPT-", "server-")


class Clients(Scene):
    def connect(self) -> http.client.HTTPConnection:
        return self.enterContext(contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.proxy.port, 30)))

    def send(self, client: http.client.HTTPConnection, method: str, path: str = "/") -> tuple[int, bytes]:
        client.request(method, path, b"a=1" if method == "POST" else None)
        response = client.getresponse()
        return response.status, response.read()


class KeptClients(Clients):
    def test_requests_on_one_connection_and_websockets_work(self) -> None:
        def respond(request: Handler) -> None:
            request.rfile.read(int(request.headers.get("Content-Length", 0)))
            if "Upgrade" not in request.headers:
                return request.reply()
            request.begin({"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Accept": "s3pPLMBiTxaQ9kYGzzhZRbK+xOo="}, 101)
            request.wfile.write(request.rfile.read(10))

        self.origin.respond = respond
        self.start(BALANCER)
        client = self.connect()
        self.assertEqual({self.send(client, method) for method in ("GET", "GET", "POST") * 50}, {(200, b"ok")})
        sockets = self.proxy.connect(10)
        self.assertEqual(ask(sockets, "/", UPGRADE), {101: 10})
        self.assertTrue(all(echoes(one, 10) for one in sockets))


class IdleConnections(Clients):
    def test_no_slot_sends_a_new_clients_post_on_a_connection_that_may_close(self) -> None:
        def close_when_reused(request: Handler) -> None:
            request.rfile.read(int(request.headers.get("Content-Length", 0)))
            request.close_connection = hasattr(request, "was_used")
            request.was_used = request.close_connection or request.reply()

        self.origin.respond = close_when_reused
        self.proxy = self.enterContext(Slots(PLUGIN, {"loadBalancer": {"algorithm": "RoundRobin"}}, [self.origin.server_port]))
        self.assertEqual({self.send(self.connect(), method) for method in (["GET"] * 4 + ["POST"] * 4) * 5}, {(200, b"ok")})


class StrayBytes(Clients):
    """The pod sends more than its response announces, at the worst moment: after the next request on that connection has arrived.

    Except after a HEAD, the cure is a retry, and `resilience.retry` has a budget for those."""

    def others_are_served(self, method: str, response: bytes, stray: bytes, status: int, retry_budget: int = 100) -> None:
        def respond(request: Handler) -> None:
            request.wfile.write(vars(request).pop("stray", b""))
            if request.path != "/odd":
                return request.reply(body=PAGE)
            if request.close_connection:
                request.wfile.write(response.replace(b"\r\n", b"\r\nConnection: close\r\n", 1) + stray)
            else:
                request.wfile.write(response)
                request.stray = stray

        self.origin.respond = respond
        for spec in (BALANCER, WITH_EDGES, {**BALANCER, "resilience": {"retry": {"budgetPercent": retry_budget}}}):
            with self.subTest(spec=spec):
                self.start(spec)
                odd, kept = self.connect(), self.connect()
                for _ in range(5):
                    self.assertEqual(self.send(kept, "GET"), (200, PAGE))
                    for client in (kept, self.connect()):
                        self.assertEqual(self.send(odd, method, "/odd")[0], status)
                        self.assertEqual(self.send(client, "GET"), (200, PAGE))

    def test_after_a_head_even_if_they_look_like_a_response(self) -> None:
        stray = b"HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\nforged"
        self.others_are_served("HEAD", b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n" % len(stray), stray, 200, retry_budget=1)

    def test_after_a_204_or_a_304(self) -> None:
        for status in (204, 304):
            self.others_are_served("GET", b"HTTP/1.1 %d Empty\r\nContent-Length: %d\r\n\r\n" % (status, len(PAGE)), PAGE, status)

    def test_after_a_content_length_that_is_too_short(self) -> None:
        self.others_are_served("GET", b"HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n" + PAGE[:5], PAGE[5:], 200)

    def test_a_content_length_that_is_too_long_holds_only_its_own_client(self) -> None:
        self.origin.respond = lambda request: request.reply({"Content-Length": len(PAGE) + (request.path == "/odd")}, PAGE)
        self.start(BALANCER)
        waiting = self.open("/odd")
        self.assertEqual(waiting.read(len(PAGE)), PAGE)
        self.assertEqual({self.send(self.connect(), "GET") for _ in range(5)}, {(200, PAGE)})


if __name__ == "__main__":
    unittest.main()
