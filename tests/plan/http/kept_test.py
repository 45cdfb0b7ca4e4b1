"""kept_test.py PLUGIN: the connections that an edge keeps to the load balancers."""
import collections
import concurrent.futures
import contextlib
import itertools
import select
import signal
import socket
import socketserver
import threading
import time
import unittest

from scene import PLUGIN, Handler, Proxy, Scene, wait_for

EDGE = {"cdn": {"paths": [{"match": "/site/*", "ttlFromOrigin": True}]}}
BOTH = {**EDGE, "loadBalancer": {"algorithm": "RoundRobin"}}


class Service(socketserver.ThreadingTCPServer):
    """Gives each new connection to the next of `ports`, and counts the requests for each."""
    daemon_threads, request_queue_size = True, 64

    def __init__(self, port: int) -> None:
        super().__init__(("127.0.0.1", 0), socketserver.BaseRequestHandler)
        self.ports, self.turns, self.requests = [port], itertools.count(), collections.Counter[int]()
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def finish_request(self, edge: socket.socket, _: object) -> None:
        ports = self.ports
        port = ports[next(self.turns) % len(ports)]
        with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", port)) as balancer:
            while data := (source := select.select([edge, balancer], [], [])[0][0]).recv(65536):
                self.requests[port] += data.startswith(b"GET /page")
                (balancer if source is edge else edge).sendall(data)

    def __exit__(self, *_: object) -> None:
        self.shutdown()
        self.server_close()


class MovingOrigin(Proxy):
    """An edge that finds its origin's address in a file. At first it finds one where nothing listens."""

    def localized(self, text: str) -> str:
        look_up = f"sh -c 'cat {self.folder}/address || echo 127.0.0.2'"
        return super().localized(text.replace("getent hosts", "LOOK_UP").replace("sleep 30", "sleep 0.2")).replace("LOOK_UP", look_up)


class Kept(Scene):
    def start_edge(self, spec: dict[str, object], kind: type[Proxy] = Proxy) -> None:
        """The origin stands in for the load balancer, and one worker makes each request find the connection of the last."""
        self.proxy = self.enterContext(kind(PLUGIN, spec, [self.origin.server_port],
                                            lambda text: text.replace("processes 2", "processes 1")))
        self.origin.respond = lambda request: request.reply(body=b"%d" % request.client_address[1])

    def connections(self, path: str = "/", method: str = "GET") -> int:
        return len({self.ask(path, method=method).body for _ in range(6)})

    def test_only_reads_share_a_connection_and_only_to_a_load_balancer(self) -> None:
        self.start_edge(BOTH)
        self.assertLessEqual(max(self.connections(), self.connections("/site/cart")), 3)
        self.assertEqual(self.connections(method="POST"), 6)
        self.start_edge(EDGE)
        self.assertEqual(self.connections(), 6)

    def test_a_connection_that_closes_fails_no_get_and_repeats_no_post(self) -> None:
        def once(request: Handler) -> None:
            request.close_connection = hasattr(request, "was_used") or request.command == "POST"
            request.was_used = request.close_connection or request.reply()

        self.start_edge(BOTH)
        self.origin.respond = once
        self.assertEqual([self.ask().status for _ in range(3)], [200] * 3)
        self.assertGreater(len(self.origin.requests), 3)
        self.origin.requests = []
        self.assertEqual((self.ask(method="POST").status, len(self.origin.requests)), (502, 1))

    def test_a_get_that_fails_late_is_not_repeated(self) -> None:
        self.start_edge(BOTH)
        self.ask()
        self.origin.respond = lambda request: time.sleep(0.3) or setattr(request, "close_connection", True)
        self.assertEqual((self.ask().status, len(self.origin.requests)), (502, 2))

    def test_the_edge_follows_its_origin_to_a_new_address(self) -> None:
        self.start_edge(BOTH, MovingOrigin)
        self.assertEqual(self.connections(), 6)
        (self.proxy.folder / "address").write_text("127.0.0.1")
        wait_for("kept connections", lambda: self.connections() <= 3, 20)

    def test_a_rollout_of_load_balancers_fails_nobody(self) -> None:
        old, new = (self.enterContext(Proxy(PLUGIN, BOTH, [self.origin.server_port], name="shop-lb")) for _ in range(2))
        service, done, numbers = self.enterContext(Service(old.port)), threading.Event(), itertools.count()
        self.proxy = self.enterContext(Proxy(PLUGIN, BOTH, [service.server_address[1]]))

        def visit(method: str) -> list[int]:
            statuses = []
            while not done.wait(0.05):
                statuses.append(self.ask("/page", {"X-Number": str(next(numbers))}, method).status)
            return statuses

        with concurrent.futures.ThreadPoolExecutor() as pool:
            visitors = [pool.submit(visit, method) for method in ("GET", "GET", "GET", "POST")]
            try:
                wait_for("traffic", lambda: service.requests[old.port] > 20)
                service.ports = [new.port]
                wait_for("the new load balancer's share", lambda: service.requests[new.port] > 0, 4)
                old.process.send_signal(signal.SIGUSR1)  # without any drain, while connections are still kept
                old.process.wait(10)
                served = service.requests[new.port]
                wait_for("more traffic", lambda: service.requests[new.port] > served + 20)
            finally:
                done.set()
        statuses = [status for visitor in visitors for status in visitor.result()]
        self.assertEqual(set(statuses), {200})
        self.assertEqual(sorted(int(headers["X-Number"]) for headers in self.origin.requests), list(range(len(statuses))))


if __name__ == "__main__":
    unittest.main()
