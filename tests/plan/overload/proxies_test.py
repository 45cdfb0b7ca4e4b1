"""Full and overloaded proxies: the planned configurations in a real HAProxy and nginx on loopback.

    proxies_test.py PLUGIN [CLASS...]

`Full` and `ShortWait` are quick. `Abandoned` needs HAProxy 3.3 or later.
"""
import concurrent.futures
import contextlib
import json
import os
import re
import signal
import socket
import sys
import threading
import time
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "bench/lib"))
from planned_proxies import (FILES, HAPROXY, NGINX, UPGRADE, Proxy, answered, ask, balancer_spec, echoes, edge_spec, get,  # noqa: E402
                             send, statuses, wait_for, web_stub)

PLUGIN = sys.argv.pop(1)
RETRY = {"resilience": {"retry": {}}}
TWO_ORIGINS = {"origins": [{"name": "web"}, {"name": "other", "host": "127.0.0.1", "port": 80}]}


class Scene(unittest.TestCase):
    @contextlib.contextmanager
    def running(self, spec, **options):
        with web_stub() as self.web, Proxy(PLUGIN, spec, [self.web], **options) as proxy:
            yield proxy

    def stalled(self):
        return int(get(self.web, "/stalled")[1])

    def assert_healthy(self, proxy, spec):
        for path in ("/healthz", "/origin/0" if "cdn" in spec else "/readyz"):
            self.assertEqual(get(proxy.admin, path)[0], 200, path)

    def too_many_wait(self, spec, path):
        with self.running(spec) as proxy:
            chat, limit = proxy.connect(2), proxy.usage()["maxRequests"]
            self.assertEqual(ask(chat[:1], "/", UPGRADE), {101: 1})
            self.assertEqual(get(proxy.port, "/static/cached")[0], 200)
            self.assertFalse(proxy.usage()["crowded"])
            clients = proxy.connect(limit * 3 // 2)
            send(clients, path)
            wait_for("each request waits or is refused", lambda: self.stalled() + answered(clients) == len(clients))
            admitted = self.stalled()
            self.assertTrue(limit // 10 < admitted <= limit, admitted)
            self.assert_healthy(proxy, spec)
            self.assertTrue(proxy.usage()["crowded"])
            self.assertTrue(echoes(chat[0], 100))
            self.assertEqual(ask(chat[1:], "/", UPGRADE), {101: 1}, "WebSockets have their own limit")
            if "cdn" in spec:
                self.assertEqual(get(proxy.port, "/static/cached")[0], 200)
                wait_for("counted refusals", lambda: any(
                    file["name"] == "refused" and file["size"] > 0 for file in json.loads(get(proxy.admin, "/tally/")[1])))
            else:
                self.assertEqual(proxy.usage()["refused"], len(clients) - admitted)
            get(self.web, "/release")
            self.assertEqual(statuses(clients), {200: admitted, 503: len(clients) - admitted})
            for client in clients:
                self.assertEqual(ask([client], "/"), {200: 1}, "a refused client keeps its connection too")

    def too_many_connect(self, spec, files, headers, status):
        with self.running(spec, files=files) as proxy:
            limit, clients = proxy.usage()["maxConnections"], []
            for _ in range(limit):
                clients += proxy.connect(1)
                self.assertEqual(ask(clients[-1:], "/", headers), {status: 1})
            late = proxy.connect(limit // 2)
            send(late, "/", headers)
            self.assert_healthy(proxy, spec)
            self.assertEqual(proxy.usage()["connections"], limit)
            for client in clients:
                self.assertTrue(echoes(client, 100) if headers else ask([client], "/") == {200: 1})
                client.close()
            self.assertEqual(statuses(late), {status: len(late)})


class Full(Scene):
    def test_balancer_refuses_requests_beyond_its_memory(self):
        self.too_many_wait(balancer_spec(32), "/stall")

    def test_balancer_keeps_files_for_its_probes(self):
        self.too_many_connect(balancer_spec(), 800, UPGRADE, 101)

    def test_edge_refuses_requests_beyond_its_memory(self):
        self.too_many_wait(edge_spec(40), "/stall")
        self.too_many_wait(edge_spec(40), "/static/{}/stall")

    def test_edge_keeps_its_earlier_idle_clients(self):
        def with_limit_99(config):
            config = re.sub(r"worker_connections \d+", "worker_connections 150", config)
            return re.sub(r'(\$edge_full \{\s+)"[^"]+"', r'\1"~..."', config)

        with self.running(edge_spec(), edit=with_limit_99) as proxy:
            clients = []
            for _ in range(400):
                clients += proxy.connect(1)
                self.assertEqual(ask(clients[-1:], "/"), {200: 1})
            for client in clients[:90]:
                self.assertEqual(ask([client], "/"), {200: 1})
            self.assertEqual(clients[-1].recv(1), b"")


class FullTable(Scene):
    """Every kind of client at 1.5 times its limit, and the figures of the default resources."""

    MIB = 128
    WAYS = [(balancer_spec(MIB), ""), (balancer_spec(MIB, **RETRY), ""), (edge_spec(MIB), ""), (edge_spec(MIB), "/static"),
            (edge_spec(MIB, **TWO_ORIGINS), "")]

    def test_waiting(self):
        for spec, folder in self.WAYS:
            with self.subTest(spec=spec, folder=folder):
                self.too_many_wait(spec, folder + "/{}/stall")

    def test_slow(self):
        for spec, folder in self.WAYS:
            with self.subTest(spec=spec, folder=folder), self.running(spec) as proxy:
                clients = proxy.connect(proxy.usage()["maxRequests"] * 3 // 2, slow=True)
                self.assertEqual(set(ask(clients, folder + "/{}/large")), {200, 503})
                time.sleep(2)
                self.assertLess(proxy.kib(), self.MIB * 1024)
                self.assert_healthy(proxy, spec)
                self.assertTrue(proxy.usage()["crowded"])
                self.assertGreater(proxy.usage()["connections"], len(clients) - 1)

    def test_idle_clients_and_websockets_at_a_balancer(self):
        for spec in (balancer_spec(), balancer_spec(**RETRY)):
            for headers, status in (("", 200), (UPGRADE, 101)):
                with self.subTest(spec=spec, status=status):
                    self.too_many_connect(spec, 3000, headers, status)

    def test_websockets_at_an_edge(self):
        with self.running(edge_spec()) as proxy:
            limit, clients = proxy.usage()["maxStreams"], []
            self.assertGreaterEqual(limit, 8192)
            for number in range(limit * 3 // 2):
                clients += proxy.connect(1)
                self.assertEqual(ask(clients[-1:], "/", UPGRADE), {101 if number < limit else 503: 1})
            self.assertTrue(all(echoes(client, 40000) for client in clients[:limit]))
            self.assertLess(proxy.kib(), 1024 * 1024)
            self.assert_healthy(proxy, edge_spec())
            self.assertTrue(proxy.usage()["crowded"])

    def test_an_edge_serves_a_burst_of_5000(self):
        for spec, path in ((edge_spec(), "/"), (edge_spec(4096), "/static/{}"), (edge_spec(**TWO_ORIGINS), "/")):
            with self.subTest(spec=spec, path=path), self.running(spec) as proxy:
                clients = proxy.connect(5000)
                wait_for("accepted connections", lambda: proxy.usage()["connections"] > 5000)
                os.killpg(proxy.process.pid, signal.SIGSTOP)  # so that all requests arrive at once
                send(clients, path)
                os.killpg(proxy.process.pid, signal.SIGCONT)
                self.assertEqual(statuses(clients), {200: 5000})

    def test_a_balancer_holds_9000_waiting_requests(self):
        with self.running(balancer_spec()) as proxy:
            clients = []
            while len(clients) < 9000:
                clients += proxy.connect(500)
                send(clients[-500:], "/stall")
                wait_for("the requests at the pod", lambda: self.stalled() == len(clients))
            self.assertLess(proxy.kib(), 1024 * 1024)
            get(self.web, "/release")
            self.assertEqual(statuses(clients), {200: 9000})


class ShortWait(Scene):
    def test_waiting_requests_are_rejected_and_the_breaker_stays_closed(self):
        for order, more in (("Arrival", {}), ("Fair", {}), ("Arrival", {"retry": {}})):
            resilience = {"timeoutSeconds": 600, "circuitBreaker": {"minimumRequests": 5, "halfOpenRequests": 1}, **more,
                          "bulkhead": {"maxConcurrentRequests": 2, "maxWaitMilliseconds": 200, "order": order}}
            with self.subTest(resilience), self.running(balancer_spec(resilience=resilience)) as proxy:
                first = proxy.connect(1)
                send(first, "/stall")
                wait_for("a full pod", self.stalled)
                self.assertEqual(ask(proxy.connect(7), "/stall", "Cookie: session=1\r\n"), {503: 7})
                get(self.web, "/release")
                self.assertEqual(statuses(first), {200: 1})
                self.assertEqual(get(proxy.port, "/")[0], 200)
                self.assertEqual(self.stalled(), 0)

    def test_rejections_count_as_overload_once_the_queue_lasts(self):
        resilience = {"timeoutSeconds": 600, "bulkhead": {"maxConcurrentRequests": 2, "maxPendingRequests": 2}}
        with self.running(balancer_spec(resilience=resilience)) as proxy:
            clients = proxy.connect(3)
            send(clients, "/stall")
            wait_for("a full queue", lambda: answered(clients))
            wait_for("a counted rejection", lambda: get(proxy.port, "/")[0] == 503 and proxy.usage()["shed"])


class Abandoned(Scene):
    def leave(self, proxy, seconds, path="/stall"):
        """Two visitors leave: one closes its connection, and one resets it. Returns how many of them were counted."""
        before, reset = proxy.usage()["abandoned"], proxy.connect(1)
        with socket.create_connection(("127.0.0.1", proxy.port)) as closed, reset[0]:
            send([closed, *reset], path)
            time.sleep(seconds)
        time.sleep(1.5)
        return proxy.usage()["abandoned"] - before

    def test_only_late_cancels_while_health_checks_are_slow(self):
        for more in ({}, RETRY):
            with self.subTest(more), self.running(balancer_spec(**more)) as proxy:
                self.assertEqual(self.leave(proxy, 5), 0, "long polls of a healthy application")
                get(self.web, "/busy")
                wait_for("counted requests", lambda: self.leave(proxy, 1.5) == 2)
                self.assertEqual(self.leave(proxy, 0.05), 0, "quick cancels")
                self.assertEqual(self.leave(proxy, 1.5, "/large"), 0, "streams")

    def test_a_health_path_that_is_always_slow_is_no_overload(self):
        with web_stub() as web:
            get(web, "/busy")
            with Proxy(PLUGIN, balancer_spec(), [web]) as proxy:
                self.assertEqual(self.leave(proxy, 6), 0)

    def test_in_the_queue(self):
        for more in ({}, {"retry": {}}):
            resilience = {"bulkhead": {"maxConcurrentRequests": 2}, **more}
            with self.subTest(more), self.running(balancer_spec(resilience=resilience)) as proxy:
                send(proxy.connect(2), "/stall")
                wait_for("counted requests", lambda: self.leave(proxy, 1.5) == 2, 20)


class Surge(unittest.TestCase):
    """Three pods with four blocking workers, behind two balancers with the advised bulkhead. Visitors leave after 2 s."""

    WORKERS, PAGE_SECONDS, CAPACITY = 4, 0.2, 60

    def work(self, listener):
        with contextlib.suppress(OSError):
            while peer := listener.accept()[0]:
                with peer, contextlib.suppress(OSError):
                    time.sleep(0 if b"/healthz" in peer.recv(4096) else self.PAGE_SECONDS)
                    peer.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")

    def test_the_capacity_is_served_and_errors_end_with_the_surge(self):
        pods = [self.enterContext(socket.create_server(("127.0.0.1", 0), backlog=2048)) for _ in range(3)]
        for pod in pods * self.WORKERS:
            threading.Thread(target=self.work, args=[pod], daemon=True).start()
        spec = balancer_spec(resilience={"circuitBreaker": {},
                                         "bulkhead": {"maxConcurrentRequests": 2 * self.WORKERS, "maxWaitMilliseconds": 500}})
        ports = [self.enterContext(Proxy(PLUGIN, spec, [pod.getsockname()[1] for pod in pods])).port for _ in range(2)]
        for factor in (2, 5):
            visits, at, began = [], 0, time.monotonic()
            with concurrent.futures.ThreadPoolExecutor(700) as visitors:
                while at < 25:
                    time.sleep(max(0, began + at - time.monotonic()))
                    visits.append((at, visitors.submit(get, ports[len(visits) % 2], "/", 2)))
                    at += 1 / self.CAPACITY / (factor if at < 15 else 0.8)
            served = sum(5 <= at < 15 and visit.result()[0] == 200 for at, visit in visits) / 10
            lasted = max(at for at, visit in visits if visit.result()[0] != 200) - 15
            print(f"{factor} times the capacity: {served} of {self.CAPACITY} a second served; errors ended {lasted:.1f} s after the surge")
            self.assertGreaterEqual(served, 0.9 * self.CAPACITY)
            self.assertLessEqual(lasted, 5)


if not (Path(HAPROXY).exists() and Path(NGINX).exists()) or FILES < (20000 if "FullTable" in sys.argv else 1024):
    print("skipped: it needs haproxy and nginx (tests/setup/install test), and for FullTable 20,000 open files")
    sys.exit(77)
unittest.main()
