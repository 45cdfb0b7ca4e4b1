"""expired_test.py PLUGIN [CLASS...]: what becomes of an expired copy when its origin withdraws the page, or fails."""
import concurrent.futures
import contextlib
import http.client
import itertools
import re
import socket
import threading
import time
import unittest

from scene import Handler, Origin, Scene, wait_for

Headers = dict[str, str]

OLD = b"the old text"
RULES = [{"match": "/fixed/*", "ttlSeconds": 1},
         {"match": "/no-negative/*", "ttlSeconds": 1, "negativeTTLSeconds": 0, "bypassCookies": ["sessionid"], "compress": True},
         {"match": "/followed/*", "ttlFromOrigin": True},
         {"match": "/site/*", "ttlFromOrigin": True, "bypassCookies": ["sessionid"], "compress": True}]
PREFIXES = [rule["match"][:-1] for rule in RULES]
VISITS: list[tuple[str, Headers]] = [("GET", {}), ("GET", {"Cookie": "_ga=1"}), ("HEAD", {}), ("GET", {"If-None-Match": '"0"'}),
                                     ("GET", {"Range": "bytes=0-"}), ("GET", {"Range": "bytes=-100"})]
REFUSALS: list[tuple[int, Headers]] = [
    *((status, {}) for status in (204, 301, 302, 307, 401, 403, 404, 410, 451)),
    (404, {"Cache-Control": "max-age=600"}), (404, {"Cache-Control": "no-store"}), (302, {"Cache-Control": "private, no-store"}),
    *((200, {"Cache-Control": "max-age=600", **header}) for header in (
        {"Cache-Control": "private"}, {"Set-Cookie": "a=1"}, {"Vary": "*"}, {"Content-Type": "text/event-stream"})),
    (304, {"Cache-Control": "private"})]


class Expired(Scene):
    while_revalidating = 0

    def start_edge(self, rules: list[dict] = RULES, spec: dict | None = None, edit=str, **cdn: object) -> None:
        self.start({"cdn": {"paths": rules, "staleWhileRevalidateSeconds": self.while_revalidating, **cdn}, **(spec or {})}, edit=edit)

    def start_with_second_origin(self) -> Origin:
        second = self.enterContext(Origin())
        self.start_edge(origins=[{"name": "web"}, {"name": "second", "host": "127.0.0.1", "port": second.server_port}])
        return second

    def publish(self, headers: Headers | None = None) -> None:
        self.sends({"Cache-Control": f"max-age=1, stale-while-revalidate={self.while_revalidating}", "ETag": '"1"', **(headers or {})}, OLD)

    def let_expire(self, seconds: int = 1) -> None:
        time.sleep(seconds + 1.1)  # nginx counts whole seconds

    def await_next_renewal(self) -> None:
        time.sleep(1.1)  # those of the same second share one response, even an error

    def visit(self, path: str, headers: Headers | None = None, method: str = "GET") -> http.client.HTTPResponse:
        """Returns when a refresh in the background has ended too, because only then does nginx read the next request."""
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.proxy.port, 30)) as connection:
            connection.request(method, path, headers=headers or {})
            response = connection.getresponse()
            response.body, response.cache = response.read(), response.getheader("X-Cache")
            connection.request("TRACE", "/")  # nginx answers it itself
            connection.getresponse().read()
        return response

    def fetches(self, path: str, headers: Headers | None = None, method: str = "GET") -> int:
        self.origin.requests = []
        self.visit(path, headers, method)
        return len(self.origin.requests)

    def refuse(self, status: int, headers: Headers) -> None:
        def respond(request: Handler) -> None:
            if status == 304 and not request.headers["If-None-Match"]:
                return request.reply(headers, b"new")
            request.reply(headers, b"" if status in (204, 304) else b"new", status)

        self.origin.respond = respond

    def fail_origin(self, status: int = 503) -> None:
        self.sends({"Retry-After": "120", "Cache-Control": "no-store"}, b"sorry", status)


class Withdrawals(Expired):
    def test_no_refusal_leaves_the_old_copy(self) -> None:
        self.start_edge()
        cases = {f"{prefix}{number}": case for prefix in PREFIXES for number, case in enumerate(itertools.product(REFUSALS, VISITS))}
        # Under ttlFromOrigin, a response also needs a lifetime.
        cases |= {f"/site/no-lifetime-{number}": ((200, {}), visit) for number, visit in enumerate(VISITS)}
        self.publish()
        for path in cases:
            self.visit(path)
        self.let_expire()
        for path, (refusal, (method, headers)) in cases.items():
            with self.subTest(path=path, refusal=refusal, method=method, headers=headers):
                self.refuse(*refusal)
                first = self.visit(path, headers, method)
                if self.while_revalidating:
                    self.assertEqual(first.cache, "STALE")
                else:
                    self.assertNotEqual(first.body, OLD)
                    self.assertIn(first.status, (200, 304) if refusal[0] == 304 else refusal[:1])
                self.fail_origin()
                self.assertNotEqual(self.visit(path).body, OLD)

    def test_other_errors_leave_it(self) -> None:
        self.start_edge()
        errors = [(400, {}), (408, {}), (416, {}), (429, {}), (403, {"Retry-After": "1"}), (500, {}), (507, {})]
        cases = {f"{prefix}{number}": error for prefix in PREFIXES for number, error in enumerate(errors)}
        self.publish()
        for path in cases:
            self.visit(path)
        self.let_expire()
        for path, error in cases.items():
            self.refuse(*error)
            self.visit(path)
            self.fail_origin()
            self.assertEqual(self.visit(path).body, OLD, (path, error))

    def test_one_refusal_ends_every_variant(self) -> None:
        self.start_edge()
        variants = [{"Accept-Encoding": encoding, "Accept-Language": language, **cookie} for encoding in ("gzip", "br")
                    for language, cookie in (("de", {}), ("fr", {"Cookie": "_ga=1"}))]
        cases = {f"{prefix}{number}": variant for prefix in PREFIXES for number, variant in enumerate(variants)}
        self.publish({"Vary": "Accept-Language"})
        for path, variant in itertools.product(cases, variants):
            self.visit(path, variant)
        self.let_expire()
        self.fail_origin()
        self.assertEqual({self.visit(path, variant).body for path, variant in itertools.product(cases, variants)}, {OLD})
        self.await_next_renewal()
        for path, first in cases.items():
            self.refuse(403, {})
            self.visit(path, first)
            self.fail_origin()
            self.assertEqual({self.visit(path, variant).body for variant in variants}, {b"sorry"}, path)

    def test_every_part_of_the_key_is_found_and_each_edge_learns_for_itself(self) -> None:
        def without_host(path: str) -> bytes:
            with socket.create_connection(("127.0.0.1", self.proxy.port), 30) as client:
                client.sendall(f"GET {path} HTTP/1.0\r\n\r\n".encode())
                return client.makefile("rb").read().partition(b"\r\n\r\n")[2]

        def bodies() -> set[bytes]:
            return {body for path in paths for body in (self.visit(path, headers).body, without_host(path))}

        rules = [{**rule, "cacheKey": {"headers": ["Accept-Encoding", "X-Real-IP" if "compress" in rule else "Cookie"], "query": ["q"]}}
                 for rule in RULES]
        headers = {"Cookie": "a=1", "Accept-Encoding": "br, gzip", "X-Real-IP": "192.0.2.1", "Origin": "https://www.example"}
        paths, edges = [prefix + "a%2Fb?x=1&q=2" for prefix in PREFIXES], []
        self.publish()
        for _ in range(2):
            self.start_edge(rules)
            edges.append(self.proxy)
            bodies()
        self.let_expire()
        for self.proxy in edges:
            self.fail_origin()
            self.assertEqual(bodies(), {OLD})
            self.await_next_renewal()
            self.refuse(403, {})
            self.assertEqual(bodies(), {b"new"})
            self.fail_origin()
            self.assertEqual(bodies(), {b"sorry"})

    def test_a_missing_page_ends_both_encodings_and_is_then_cached(self) -> None:
        self.start_edge([{"match": "/*", "ttlSeconds": 1, "compress": True, "negativeTTLSeconds": 600}])
        encodings = [{"Accept-Encoding": "gzip"}, {}]
        cases = {f"/{number}": case for number, case in enumerate(itertools.product((404, 410), itertools.permutations(encodings)))}
        self.publish()
        for path, encoding in itertools.product(cases, encodings):
            self.visit(path, encoding)
        self.let_expire()
        for path, (status, (first, other)) in cases.items():
            self.refuse(status, {})
            self.visit(path, first)
            self.assertEqual([self.visit(path, first).cache for _ in range(2)], ["MISS", "HIT"], path)
        # A mark would keep the visitors of the whole rule from waiting for each other.
        self.assertEqual(list((self.proxy.folder / "tmp/unkept").iterdir()), [])
        self.fail_origin()
        self.assertEqual({self.visit(path, other).body for path, (_, (_, other)) in cases.items()}, {b"sorry"})

    def test_a_variant_with_a_key_of_its_own_is_withdrawn_alone(self) -> None:
        self.start_edge([{"match": "/*", "ttlFromOrigin": True, "cacheKey": {"headers": ["Accept-Language"]}}])
        german, french, vary = {"Accept-Language": "de"}, {"Accept-Language": "fr"}, {"Vary": "Accept-Language"}
        self.publish({**vary, "Cache-Control": "max-age=600"})
        self.visit("/", german)
        self.publish(vary)
        self.visit("/", french)
        self.let_expire()
        self.refuse(403, vary)
        self.visit("/", french)
        self.assertEqual([self.visit("/", language).status for language in (german, french) * 2], [200, 403] * 2)

    def test_no_header_of_a_visitor_misleads_the_eraser(self) -> None:
        self.start_edge(edit=lambda text: re.sub(r"worker_connections \d+", "worker_connections 300", text))
        names = [gap.join(("X", "Edge", name)) for name in ("Step", "Entry", "Ttl", "Vary", "Mark", "Withheld") for gap in ("-", "_", "")]
        # The last one is part of the key.
        cases = {f"{prefix}{name}": {name: "x"} for prefix in ("/fixed/", "/site/") for name in (*names, "X_Forwarded_Proto")}
        self.publish()
        for path, headers in cases.items():
            self.visit(path, headers)
        self.let_expire()
        for path, headers in cases.items():
            self.refuse(403, {})
            self.assertEqual(self.visit(path, headers).status, 403, path)
            self.assertNotIn("worker_connections are not enough", (self.proxy.folder / "log").read_text(), path)
            self.fail_origin()
            self.assertEqual(self.visit(path, headers).body, b"sorry", path)

    def test_a_second_origin_withdraws_nothing(self) -> None:
        second = self.start_with_second_origin()
        cases = {f"{prefix}{status}": status for prefix in PREFIXES for status in (200, 404)}
        self.publish()
        for path in cases:
            self.visit(path)
        self.let_expire()
        self.fail_origin()
        for path, status in cases.items():
            second.respond = lambda request: request.reply({"Cache-Control": "no-store"}, b"back soon", status)
            self.assertEqual(self.visit(path).body, b"back soon", path)
        self.await_next_renewal()
        second.respond = self.origin.respond
        self.assertEqual({self.visit(path).body for path in cases}, {OLD})

    def test_the_copy_leaves_the_disk_and_the_page_can_return(self) -> None:
        self.start_edge([{**rule, "ttlSeconds": 2} if "ttlSeconds" in rule else rule for rule in RULES])
        self.publish()
        for path in PREFIXES:
            self.visit(path)
        self.let_expire(2)
        self.refuse(403, {})
        for path in PREFIXES:
            self.assertEqual([self.fetches(path) for _ in range(2)], [1 if self.while_revalidating else 2, 1], path)
        files = [path for path in (self.proxy.folder / "var/cache/edge/kept").rglob("*") if path.is_file()]
        self.assertEqual({OLD in path.read_bytes() for path in files}, {False})
        self.sends({"Cache-Control": "max-age=600"}, b"new")
        for path in PREFIXES:
            self.assertEqual(self.ask_until_hit(path).body, b"new", path)
        self.fail_origin()
        self.assertEqual({self.visit(path).body for path in PREFIXES}, {b"new"})


class WithdrawalsInTheBackground(Expired):
    while_revalidating = 600

    test_no_refusal_leaves_the_old_copy = Withdrawals.test_no_refusal_leaves_the_old_copy
    test_one_refusal_ends_every_variant = Withdrawals.test_one_refusal_ends_every_variant
    test_a_missing_page_ends_both_encodings = Withdrawals.test_a_missing_page_ends_both_encodings_and_is_then_cached
    test_the_copy_leaves_the_disk = Withdrawals.test_the_copy_leaves_the_disk_and_the_page_can_return

    def test_a_refresh_that_fails_is_not_repeated(self) -> None:
        self.start_edge()
        self.publish({"Cache-Control": "s-maxage=1, stale-while-revalidate=600"})
        self.visit("/site/")
        self.let_expire()
        self.fail_origin()
        self.assertEqual(self.fetches("/site/", {"Cookie": "_ga=1"}), 1)
        self.assertEqual(self.visit("/site/").body, OLD)


class Failures(Expired):
    def test_without_a_usable_copy_the_visitor_gets_the_origins_error(self) -> None:
        self.start_edge(staleIfErrorSeconds=1)
        lifetimes = ("s-maxage=1", "max-age=1, must-revalidate", "max-age=1, stale-if-error=0", "max-age=1")
        cases = {f"{prefix}{number}": case for prefix in PREFIXES
                 for number, case in enumerate(itertools.product(lifetimes, (500, 502, 503, 504), VISITS))
                 if case[0] == "max-age=1" or prefix == "/site/"}
        for path, (lifetime, _, _) in cases.items():
            self.publish({"Cache-Control": lifetime})
            self.visit(path)
        self.let_expire(2)
        # One connection, because what it has carried before must not count as the response to this request.
        connection = self.enterContext(contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.proxy.port, 30)))
        for path, (lifetime, status, (method, headers)) in cases.items():
            with self.subTest(path=path, lifetime=lifetime, status=status, method=method, headers=headers):
                self.fail_origin(status)
                self.origin.requests = []
                connection.request(method, path, headers=headers)
                response = connection.getresponse()
                self.assertEqual((response.read(), response.status, response.getheader("Retry-After"), len(self.origin.requests)),
                                 (b"" if method == "HEAD" else b"sorry", status, "120", 2))
        for status, prefix in itertools.product((500, 502, 503, 504), PREFIXES):
            self.fail_origin(status)
            self.assertEqual(self.fetches(next(path for path in cases if path.startswith(prefix)), method="POST"), 1)
            self.assertEqual(self.fetches(f"{prefix}never-cached-{status}", {"Cookie": "_ga=1"}), 1)

    def test_a_usable_copy_keeps_its_headers_and_costs_one_fetch(self) -> None:
        def described(response: http.client.HTTPResponse) -> tuple:
            return response.body, *map(response.getheader, ("Cache-Control", "Vary", "ETag"))

        self.start_edge()
        self.publish({"Vary": "Accept"})
        fresh = {path: self.visit(path) for path in PREFIXES}
        self.let_expire()
        self.fail_origin()
        for path in PREFIXES:
            self.origin.requests = []
            stale = self.visit(path)
            self.assertEqual((stale.cache, described(stale), len(self.origin.requests)), ("STALE", described(fresh[path]), 1))
            self.assertEqual(bool(stale.getheader("Age")), path in ("/followed/", "/site/"))
            self.assertNotIn("X-Edge", str(stale.headers))
            self.assertEqual([self.visit(path, {"Range": "bytes=" + part}).body for part in ("0-2", "-4")], [b"the", b"text"])

    def test_nobody_waits_for_a_slow_failure_twice(self) -> None:
        self.start_edge(staleIfErrorSeconds=1)
        cases = {f"{prefix}{status}": status for prefix in ("/fixed/", "/site/") for status in (500, 502, 503, 504)}
        self.publish()
        for path in (*cases, "/site/shared/503"):
            self.visit(path)
        self.let_expire(2)
        self.origin.requests, self.origin.respond = [], lambda request: time.sleep(3) or request.reply(status=int(request.path[-3:]))
        with concurrent.futures.ThreadPoolExecutor(len(cases)) as pool:
            self.assertEqual([response.status for response in pool.map(self.visit, cases)], list(cases.values()))
            self.assertEqual(len(self.origin.requests), len(cases))
            # Those who share a renewal have waited as long. A request that is passed on would have the origin's body.
            shared = list(pool.map(self.visit, ["/site/shared/503"] * 4))
        self.assertEqual({(response.status, response.body == b"ok") for response in shared}, {(503, False)})

    def test_the_limit_on_fetches_holds(self) -> None:
        self.start_edge(edit=lambda text: re.sub(r"\n    limit_conn fetches \d+;", "\n    limit_conn fetches 1;", text))
        for path, lifetime in (("/site/strict", "s-maxage=1"), ("/site/lenient", "max-age=1")):
            self.publish({"Cache-Control": lifetime})
            self.visit(path)
        self.let_expire()
        done = threading.Event()
        self.origin.requests, self.origin.respond = [], lambda request: (request.path != "/site/slow" or done.wait(30)) and request.reply()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            pool.submit(self.visit, "/site/slow")
            wait_for("the only fetch", lambda: self.origin.requests)
            seen = self.visit("/site/strict").status, self.visit("/site/lenient").body, len(self.origin.requests)
            done.set()
        self.assertEqual(seen, (503, OLD, 1))

    def test_the_error_of_a_second_origin_arrives_even_through_a_leaving_edge(self) -> None:
        second = self.start_with_second_origin()
        cases = {f"/site/{leaving}-{method}": (leaving, method) for leaving in (False, True) for method in ("HEAD", "GET")}
        self.publish({"Cache-Control": "s-maxage=1"})
        for path in cases:
            self.visit(path)
        self.let_expire()
        self.origin.__exit__()
        second.respond = lambda request: request.reply({"Retry-After": "9"}, status=503)
        # HEAD on a leaving edge needs all of nginx's ten internal redirects.
        for path, (leaving, method) in cases.items():
            if leaving:
                (self.proxy.folder / "tmp/leaving").touch()
                self.let_expire()  # nginx remembers for a second that the file was missing
            response = self.ask(path, method=method)
            self.assertEqual((response.status, response.getheader("Retry-After"), response.will_close), (503, "9", leaving), path)

    def test_a_static_response_of_the_load_balancer_is_no_withdrawal(self) -> None:
        static = {"statusCode": 200, "body": "later", "retryAfterSeconds": 0}
        self.start_edge(spec={"loadBalancer": {"algorithm": "RoundRobin"}, "resilience": {"degradation": {"staticResponse": static}}})
        self.publish()
        self.visit("/site/")
        self.let_expire()
        self.origin.respond = lambda request: setattr(request, "close_connection", True)
        self.assertEqual(self.visit("/site/").body, b"later")
        self.fail_origin(500)
        self.assertEqual(self.visit("/site/").body, OLD)


if __name__ == "__main__":
    unittest.main()
