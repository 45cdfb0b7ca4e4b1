"""client_test.py PLUGIN [CLASS...]: who the client is for the planned proxies, and what follows from it. `Newer` needs HAProxy 3.0."""
import itertools
import select
import signal
import threading
import time
import unittest

from scene import PLUGIN, Origin, Proxy, Scene, wait_for
from planned_proxies import ask, get, statuses

BALANCER = {"algorithm": "RoundRobin"}
EDGE = {"cdn": {"paths": [{"match": "/cached", "ttlSeconds": 60}]}}
INGRESS = {"exposure": "Ingress", "host": "shop.example"}


class Addresses(Scene):
    def test_every_layout(self):
        fronts = [({"exposure": "LoadBalancer"}, "", "127.0.0.7"), ({**INGRESS, "trustedProxies": 0}, "", "127.0.0.7"),
                  (INGRESS, ", 198.51.100.7", "198.51.100.7"), ({"trustedProxies": 1}, ",198.51.100.7:4711", "198.51.100.7"),
                  ({**INGRESS, "trustedProxies": 2}, ", 2001:db8::7, 192.0.2.1", "2001:db8::7"),
                  ({"trustedProxies": 1}, ", unknown", "127.0.0.7")]
        for (balancer, edge), (front, appended, client) in itertools.product(((BALANCER, {}), ({}, EDGE), (BALANCER, EDGE)), fronts):
            with self.subTest(balancer=balancer, edge=bool(edge), front=front):
                self.start({"loadBalancer": {**balancer, **front}, **edge})
                claims = dict.fromkeys(("X-Real-IP", "X_Real_IP", "X-Forwarded_For"), "203.0.113.9")
                for path in ("/", "/cached"):
                    self.ask(path, {**claims, "X-Forwarded-For": "203.0.113.9" + appended}, source="127.0.0.7")
                    seen = self.origin.requests.pop()
                    self.assertEqual([seen.get_all(name) for name in claims], [[client], None, None])
                    self.assertEqual(seen.get_all("X-Forwarded-For")[-1].split(", ")[-1], client)

    def test_a_visitor_chooses_neither_address_nor_host_nor_scheme(self) -> None:
        claims = dict.fromkeys((
            "Forwarded", "X-Real-IP", "Client-IP", "X-Client-IP", "True-Client-IP", "CF-Connecting-IP", "X-Forwarded-Host", "X-Host",
            "X-Forwarded-Server", "X-Forwarded-Port", "X-Forwarded-Prefix", "X-Forwarded-Scheme", "X-Forwarded-Protocol", "X-Forwarded-Ssl",
            "X-Url-Scheme", "Front-End-Https", "X_Forwarded_Proto", "X-Forwarded_Host", "X_Forwarded-Ssl", "Client_IP",
            "X.Forwarded.Host", "X-Forwarded.For"), "claim")
        direct = {"X-Forwarded-For": "203.0.113.9", "X-Forwarded-Proto": "claim"}
        appended = {"X-Forwarded-For": "203.0.113.9, 192.0.2.7", "X-Forwarded-Proto": "claim, https"}
        fronts = [({"exposure": "LoadBalancer"}, direct, "127.0.0.7", "http"),
                  ({"exposure": "LoadBalancer", "externalTLS": True}, direct, "127.0.0.7", "https"),
                  ({**INGRESS, "tlsSecretName": "tls"}, appended, "192.0.2.7", "https"),
                  ({"trustedProxies": 2}, {"X-Forwarded-For": "192.0.2.7, 10.0.0.1", "X-Forwarded-Proto": "http"}, "192.0.2.7", "http")]
        cases = [*itertools.product(((BALANCER, {}), ({}, EDGE)), fronts), ((BALANCER, EDGE), fronts[0]), ((BALANCER, EDGE), fronts[3]),
                 ((BALANCER, {"resilience": {"retry": {}}, "web": {"canary": {}}}), fronts[2])]
        for (balancer, more), (front, sent, client, scheme) in cases:
            # An edge also fetches in the background, so each case has its own origin, and every request counts.
            with self.subTest(balancer=balancer, more=more, front=front), Origin() as origin:
                self.start({"loadBalancer": {**balancer, **front}, **more}, [origin.server_port])
                for method, path in (("GET", "/"), ("GET", "/cached"), ("POST", "/cached")):
                    self.ask(path, {**claims, **sent, "Host": "shop.example", "X-Forwarded-User": "ann"}, method, "127.0.0.7")
                self.assertIn("ann", [seen["X-Forwarded-User"] for seen in origin.requests], "a sign-in proxy's header stays")
                for seen in list(origin.requests):
                    self.assertEqual([name for name, value in seen.items() if "claim" in value or "203.0.113.9" in value], [])
                    self.assertEqual([seen.get_all("X-Forwarded-" + name) for name in ("For", "Host", "Proto")],
                                     [[client], ["shop.example"], [scheme]])
                for proxied in () if sent is direct else ("http", "https"):
                    self.ask("/", {"X-Forwarded-Proto": proxied, "X-Sent": proxied})
                    self.assertEqual([seen["X-Forwarded-Proto"] for seen in origin.requests if seen["X-Sent"] == proxied], [proxied])
                self.ask("/", {"Host": "shop.example,other.example"})
                self.assertNotIn("other.example", str([seen["X-Forwarded-Host"] for seen in origin.requests]))

    def test_visitors_behind_an_undeclared_ingress_stay_apart(self) -> None:
        for balancer, more in ((BALANCER, {}), ({}, EDGE), (BALANCER, EDGE)):
            with self.subTest(balancer=balancer, more=more):
                self.start({"loadBalancer": balancer, **more})
                self.ask("/", {"X-Forwarded-For": "192.0.2.7", "X-Forwarded-Proto": "https"})
                seen = self.origin.requests.pop()
                self.assertEqual((seen["X-Forwarded-For"].split(",")[0], seen["X-Forwarded-Proto"]), ("192.0.2.7", "https"))

    def test_an_edge_takes_the_first_of_too_few_addresses(self):
        self.start({"loadBalancer": {**INGRESS, "trustedProxies": 3}, **EDGE})
        for listed, client in (("192.0.2.1", "192.0.2.1"), ("[2001:db8::7]:80, 10.0.0.1", "2001:db8::7"),
                               ("unknown, 10.0.0.1", "127.0.0.1"), ("192.0.2.1, unknown, 10.0.0.2, 10.0.0.1", "127.0.0.1"),
                               ("192.0.2.1, 192.0.2.2, a, b", "192.0.2.2")):
            self.ask("/", {"X-Forwarded-For": listed})
            self.assertEqual(self.origin.requests.pop()["X-Real-IP"], client, listed)


class RateLimits(Scene):
    def status(self, path, client, method="POST"):
        return self.ask(path, {"X-Forwarded-For": client, "X-Real-IP": f"203.0.113.{len(self.origin.requests)}"}, method).status

    def test_each_client_has_its_own(self):
        limits = [{"path": "/login", "methods": ["POST"], "requests": 2, "perSeconds": 3600}, {"path": "/", "requests": 100}]
        for edge in ({}, EDGE):
            self.start({"loadBalancer": {**BALANCER, **INGRESS}, "resilience": {"rateLimits": limits}, **edge})
            for clients in (["192.0.2.1"] * 3, ["192.0.2.2", "::ffff:192.0.2.2", "192.0.2.2"], [f"2001:db8::{n}" for n in "123"]):
                self.assertEqual([self.status("/login", client) for client in clients], [200, 200, 429])
            for spelling in ("/LOGIN/", "//login", "/%6cogin?a", "/a/../login"):
                self.assertEqual(self.status(spelling, "192.0.2.1"), 429, spelling)
            self.assertEqual((self.status("/login", "192.0.2.1", "GET"), self.status("/order", "192.0.2.1")), (200, 200))

    def test_head_and_path_parameters_count(self):
        self.start({"resilience": {"rateLimits": [{"path": "/api/login", "methods": ["GET"], "requests": 1, "perSeconds": 3600}]}})
        self.assertEqual([self.ask("/api/login", method=method).status for method in ("GET", "HEAD", "POST")], [200, 429, 200])
        for spelling in ("/api;a/login", "/;a=1;b/api;/login;c", "/api;%2fa/login", "/api%3ba/login", "/api;%zz/%6cogin"):
            self.assertEqual(self.ask(spelling).status, 429, spelling)
        self.assertEqual(self.ask("/api;a/other").status, 200)

    def test_a_controller_may_replace_the_addresses_with_one(self):
        self.start({"loadBalancer": {**BALANCER, **INGRESS, "trustedProxies": 2},
                    "resilience": {"rateLimits": [{"path": "/", "requests": 1}]}})
        self.assertEqual([self.status("/", f"192.0.2.{number}") for number in (1, 2, 2)], [200, 200, 429])
        self.assertEqual([self.status("/", f"192.0.2.{number}, unknown, 10.0.0.1") for number in (3, 4)], [200, 429], "a client's claim")

    def test_a_dot_segment_does_not_lead_around_the_lowest_limit(self):
        self.start({"resilience": {"rateLimits": [{"path": "/api", "requests": 100}, {"path": "/login", "requests": 2}]}})
        self.assertEqual([self.ask("/api/../login").status for _ in range(3)], [200, 200, 429])
        self.assertEqual(self.ask("/api").status, 200)

    def test_refused_requests_are_no_load_and_no_errors(self):
        self.start({"web": {"autoscaling": {"maxReplicas": 5, "targetConcurrentRequests": 5}},
                    "resilience": {"rateLimits": [{"path": "/", "requests": 1, "perSeconds": 600}], "circuitBreaker": {}}})
        self.assertEqual([self.ask().status for _ in range(40)], [200] + [429] * 39)
        self.assertEqual((self.ask().getheader("Retry-After"), self.ask("/healthz").status), ("600", 200))
        self.assertIn(b'"breakerOpen":0,"arrived":1,', get(self.proxy.admin, "/load")[1])

    def test_a_client_that_keeps_trying_is_admitted_again(self):
        self.start({"resilience": {"rateLimits": [{"path": "/", "requests": 2, "perSeconds": 2}]}})
        wait_for("a refusal", lambda: self.ask().status == 429)
        wait_for("an admission", lambda: self.ask().status == 200, 20)


class Connections(Scene):
    def test_the_balancer_closes_an_idle_connection_before_the_pod(self):
        closed = threading.Event()
        self.origin.respond = lambda request: (request.reply(), select.select([request.connection], [], []), closed.set())
        self.start({"loadBalancer": BALANCER})
        self.ask()
        self.assertTrue(closed.wait(4.5), "Node closes after 5 s")

    def test_a_stopping_balancer_answers_on_a_kept_connection_before_it_closes_it(self):
        for more in ({}, {"resilience": {"retry": {}}}):
            with self.subTest(more):
                self.start({"loadBalancer": BALANCER, **more})
                kept = self.proxy.connect(1)
                self.assertEqual(ask(kept, "/"), {200: 1})
                self.proxy.process.send_signal(signal.SIGUSR1)
                wait_for("a closed listener", lambda: get(self.proxy.port, "/", 1)[0] == 0)
                kept[0].sendall(b"POST / HTTP/1.1\r\nHost: shop\r\nContent-Length: 0\r\n\r\n")
                self.assertRegex(kept[0].makefile("rb").read(), rb"(?is)^HTTP/1.1 200.*connection: close.*ok$")
                self.assertEqual(self.proxy.process.wait(20), 0)

    def test_the_edge_tells_a_slow_web_tier_from_an_unreachable_one(self):
        self.start({**EDGE, "web": {"health": {"path": "/slow"}}})
        self.origin.respond = lambda _: time.sleep(5)
        self.assertEqual(get(self.proxy.admin, "/connection")[0], 200)
        self.origin.__exit__()
        self.assertEqual(get(self.proxy.admin, "/connection"), (502, b"unreachable"))

    def test_a_refused_configuration_leaves_a_termination_message(self):
        for spec in ({"loadBalancer": BALANCER}, EDGE):
            with self.assertRaises(RuntimeError) as failure:
                self.start(spec, edit=lambda text: text + "nonsense;\n")
            self.assertIn("nonsense", failure.exception.args[0]["termination-log"])


class Newer(Scene):
    def setUp(self):
        self.needs_haproxy(3, 0)
        super().setUp()

    def test_a_get_shares_an_idle_pod_connection_and_a_post_never_fails_by_one(self):
        self.needs_haproxy(3, 2)

        def close_at_the_second_request(request):
            """As a pod whose idle timeout ends just then."""
            request.close_connection = hasattr(request, "was_used")
            request.was_used = True
            if request.close_connection:
                dropped.append(request.command)
            else:
                request.reply()

        self.origin.respond = close_at_the_second_request
        for more, kept in (({}, False), (EDGE, True), ({**EDGE, "resilience": {"retry": {}}}, True)):
            with self.subTest(more):
                dropped = []
                self.proxy = self.enterContext(Proxy(PLUGIN, {"loadBalancer": BALANCER, **more}, [self.origin.server_port], name="shop-lb"))
                edge = self.proxy.connect(1)
                for method in ("GET", "GET", "POST", "POST") * 2:
                    client = edge if kept else self.proxy.connect(1)
                    client[0].sendall(f"{method} / HTTP/1.1\r\nHost: shop\r\nContent-Length: 0\r\n\r\n".encode())
                    self.assertEqual(statuses(client), {200: 1}, method)
                self.assertEqual(set(dropped), {"GET"})

    def test_a_get_is_sent_again_on_a_new_connection(self):
        """Some servers close every connection soon after its response, and do not announce that."""
        self.needs_haproxy(3, 2)

        def close_at_the_second_request(request):
            request.close_connection = hasattr(request, "was_used")
            request.was_used = True
            if not request.close_connection:
                arrived.wait(10)
                request.reply()

        self.origin.respond, arrived = close_at_the_second_request, threading.Barrier(16)
        self.proxy = self.enterContext(Proxy(PLUGIN, {"loadBalancer": BALANCER, **EDGE}, [self.origin.server_port], name="shop-lb"))
        clients = self.proxy.connect(16)
        self.assertEqual(ask(clients, "/"), {200: 16})
        self.origin.requests, arrived = [], threading.Barrier(1)
        self.assertEqual(ask(clients[:1], "/"), {200: 1})
        self.assertLessEqual(len(self.origin.requests), 2)

    def test_haproxy_warns_of_no_rule(self):
        for more in ({}, {"resilience": {"retry": {}}}):
            self.start({"loadBalancer": BALANCER, **more})
            self.assertNotIn("placed after", (self.proxy.folder / "log").read_text(), more)

    def test_a_stream_may_pause(self):
        def pause(request):
            request.begin({"Transfer-Encoding": "chunked"})
            time.sleep(2.5)
            request.chunk(b"late")
            request.chunk(b"")

        for more in ({}, {"retry": {}}):
            self.start({"resilience": {"timeoutSeconds": 1, **more}}, edit=lambda text: text.replace("client 60s", "client 1s"))
            self.origin.respond = pause
            self.assertEqual(self.ask().body, b"late")
            self.origin.respond = lambda _: time.sleep(5)
            self.assertEqual(self.ask().status, 504)

    def test_all_balancers_choose_the_same_pod(self):
        pods, chosen = [self.enterContext(Origin()) for _ in range(3)], []
        for pod in pods:
            pod.respond = lambda request: request.reply(body=b"%d" % request.server.server_port)
        for order in (pods, pods[::-1]):
            self.start({"loadBalancer": {"algorithm": "SourceIPHash", **INGRESS}}, [pod.server_port for pod in order])
            chosen.append([self.ask("/", {"X-Forwarded-For": f"192.0.2.{number}"}).body for number in range(60)])
        self.assertEqual(*chosen)
        self.assertGreater(len(set(chosen[0])), 1)

    def test_a_rate_limit_works_beside_every_other_counter(self):
        self.start({"web": {"autoscaling": {"maxReplicas": 5, "targetConcurrentRequests": 5}, "canary": {}},
                    "resilience": {"rateLimits": [{"path": "/", "requests": 1}],
                                   "bulkhead": {"maxConcurrentRequests": 10, "order": "Fair"}}})
        self.assertEqual([self.ask().status for _ in range(2)], [200, 429])


if __name__ == "__main__":
    unittest.main()
