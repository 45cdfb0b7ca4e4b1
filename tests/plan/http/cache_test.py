"""cache_test.py PLUGIN [CLASS...]: what the planned edge stores, for whom, and for how long."""
import concurrent.futures
import email.utils
import fnmatch
import gzip
import itertools
import random
import re
import statistics
import threading
import time
import unittest

from scene import PLUGIN, Origin, Proxy, Scene, wait_for
from planned_proxies import ask, get, web_stub

FRESH = {"Cache-Control": "max-age=600"}
PATHS = (f"/{number}" for number in itertools.count())


class Cached(Scene):
    def start_rule(self, edit=str, **rule):
        self.start({"cdn": {"paths": [{"match": "/*", **rule}]}}, edit=edit)

    def is_stored(self, headers, status=200):
        self.sends(headers, status=status)
        path, before = next(PATHS), len(self.origin.requests)
        self.assertEqual(self.ask(path).status, status)
        self.assertEqual(len(self.origin.requests), before + 1, "the first response is not thrown away")
        return self.ask(path).cache == "HIT"

    def ask_together(self, path, count=6):
        with concurrent.futures.ThreadPoolExecutor(count) as pool:
            return list(pool.map(lambda _: self.ask(path), range(count)))


class Sharing(Cached):
    def test_no_refusal_is_missed(self):
        refusals = [("Cache-Control", value) for value in ("private", "No-Store", 'no-cache="a"', "s-maxage=0", 'public,S-MAXAGE="00"')]
        refusals += itertools.product(("CDN-Cache-Control", "Surrogate-Control"), ("private", "no-store", "no-cache", "max-age=0"))
        refusals += [("Vary", "*"), ("Vary", "Accept, *"), ("Set-Cookie", "a=1")]
        for rule in ({"ttlSeconds": 600}, {"ttlFromOrigin": True}):
            self.start_rule(**rule)
            self.assertTrue(self.is_stored({**FRESH, "Pragma": "no-cache"}))
            self.assertFalse(self.is_stored({"Pragma": "no-cache"}))
            for name, value in refusals:
                with self.subTest(rule=rule, header=name, value=value):
                    self.assertFalse(self.is_stored({**FRESH, name: value}))
                    self.ask(next(PATHS), {"Cookie": "session=alice"})
                    self.assertEqual(self.origin.requests[-1]["Cookie"], "session=alice")

    def test_ttl_seconds_overrides_lifetimes(self):
        self.start_rule(ttlSeconds=600)
        for headers in ({"Cache-Control": "max-age=0"}, {"Expires": "0"}, {"Cache-Control": "s-maxage=05"}):
            self.assertTrue(self.is_stored(headers), headers)

    def test_origin_is_in_the_key(self):
        self.start_rule(ttlSeconds=600)
        other = {"Origin": "https://www.example"}
        self.assertEqual([self.ask("/font", headers).cache for headers in ({}, other, other)], ["MISS", "MISS", "HIT"])

    def test_anonymous_visitors_share_a_page(self):
        self.start_rule(ttlSeconds=600, bypassCookies=["connect.sid", "wp_*"])
        self.origin.respond = lambda request: request.reply({"Vary": "Accept, cookie"}, request.headers.get("Cookie", "public").encode())
        self.ask()
        for cookie in ("_ga=1", "_ga=2; xconnect.sid=1", "connect-sid=1", "a=wp_1"):
            response = self.ask("/", {"Cookie": cookie})
            self.assertEqual((response.body, response.getheader("Vary")), (b"public", "Accept, Cookie"))
        self.assertEqual(len(self.origin.requests), 1)
        for cookie in ("connect.sid=alice", "_ga=1;wp_0a=bob"):
            self.assertEqual(self.ask("/", {"Cookie": cookie}).body.decode(), cookie)
        self.assertEqual(self.ask("/", {"Accept": "text/plain"}).cache, "MISS")

    def test_compression_keeps_two_copies(self):
        self.start({"cdn": {"paths": [{"match": "/a", "ttlSeconds": 600, "compress": True, "bypassCookies": ["session"]},
                                      {"match": "/b", "ttlSeconds": 600}]}})
        script = b"let a = 1\n" * 1000
        self.sends({"Content-Type": "text/javascript", "Vary": "Accept-Encoding,Cookie"}, script)
        for spelling in ("gzip, deflate, br", "br,GZIP;q=0.5"):
            response = self.ask("/a", {"Accept-Encoding": spelling})
            self.assertEqual((gzip.decompress(response.body), response.getheader("Vary")), (script, "Accept-Encoding, Cookie"))
        for spelling in ("br", "gzip;q=0", ""):
            self.assertEqual(self.ask("/a", {"Accept-Encoding": spelling}).body, script)
        self.assertEqual(len(self.origin.requests), 2)
        for path, cookie in (("/a", "session=1"), ("/b", "")):
            self.assertEqual(self.ask(path, {"Accept-Encoding": "gzip, br", "Cookie": cookie}).body, script)
            self.assertEqual(self.origin.requests[-1]["Accept-Encoding"], "gzip, br")


class Lifetimes(Cached):
    def setUp(self):
        super().setUp()
        self.start_rule(ttlFromOrigin=True)

    def test_only_a_valid_lifetime_counts(self):
        later, earlier = (email.utils.formatdate(time.time() + seconds, usegmt=True) for seconds in (600, -600))
        for value in ('MAX-AGE="600"', "max-age=0, s-maxage=600", 'a="max-age=0, b", max-age=0600', "max-age=" + "9" * 30):
            self.assertTrue(self.is_stored({"Expires": earlier, "Cache-Control": value}), value)
        for value in ("max-age=0", "max-age=-600", "max-age='600'", 'a="b, max-age=600, c", max-age=0'):
            self.assertFalse(self.is_stored({"Expires": later, "Cache-Control": value}), value)
        for headers in ({"Expires": later}, {"CDN-Cache-Control": "max-age=600", "Cache-Control": "max-age=0"},
                        {"Surrogate-Control": "max-age=600"}, {**FRESH, "Age": "0"}):
            self.assertTrue(self.is_stored(headers), headers)
        for headers in ({}, {"Expires": earlier}, {"Expires": later.replace("GMT", "AEST")}, {**FRESH, "Age": "601"}):
            self.assertFalse(self.is_stored(headers), headers)
        self.assertEqual([status for status in (302, 401, 404, 429, 500) if self.is_stored(FRESH, status)], [302, 404])

    def test_an_expired_response_is_revalidated(self):
        headers = {"Cache-Control": "s-maxage=1, max-age=600", "ETag": '"1"'}
        self.sends(headers, b"page")
        self.ask()
        self.sends(FRESH, b"", 304)
        wait_for("a revalidation", lambda: self.ask().cache == "REVALIDATED")
        self.assertEqual(self.origin.requests[-1]["If-None-Match"], '"1"')
        response = self.ask()
        self.assertEqual((response.cache, response.body, response.getheader("Cache-Control")), ("HIT", b"page", headers["Cache-Control"]))

    def test_stale_responses_need_permission(self):
        cases = {"max-age=1": True, "max-age=1, must-revalidate": False, "max-age=1, stale-if-error=0": False, "s-maxage=1": False,
                 "s-maxage=1, stale-if-error=600": True, "s-maxage=1, stale-while-revalidate=600": True}
        for number, value in enumerate(cases):
            self.sends({"Cache-Control": value})
            self.ask(f"/{number}")
        self.sends({}, status=500)
        time.sleep(2.1)
        self.assertEqual({value: self.ask(f"/{number}").status == 200 for number, value in enumerate(cases)}, cases)


class Passing(Cached):
    def test_a_range_of_a_large_file_reaches_the_origin(self):
        def video(request):
            size = int(request.path[1:])
            if wanted := request.headers["Range"]:
                return request.reply({"Content-Range": f"bytes {wanted[6:]}/{size}"}, b"ab", 206)
            request.begin({"Content-Length": size})  # and never the body

        self.start_rule(ttlSeconds=600)
        self.origin.respond = video
        for size, wanted in ((70_000_000, "60000000-60000001"), (200_000_000, "0-1"), (200_000_000, "0-1")):
            response = self.ask(f"/{size}", {"Range": "bytes=" + wanted})
            self.assertEqual((response.status, response.body), (206, b"ab"))
        self.assertNotIn(None, [one["Range"] for one in self.origin.requests], "no file was fetched whole")

    def test_streams_are_not_held_back(self):
        self.start_rule(ttlSeconds=600)
        for headers in ({"Content-Type": "text/event-stream", "Cache-Control": "no-cache"}, {"X-Accel-Buffering": "no"}):
            self.origin.respond = lambda request: request.begin({**headers, "Transfer-Encoding": "chunked"}) or request.chunk(b"first\n")
            for path in [next(PATHS)] * 2:
                self.assertEqual(self.open(path).readline(), b"first\n")

    def test_nobody_waits_for_a_url_that_is_not_stored(self):
        def page(request):
            time.sleep(0.5)
            request.begin({"Transfer-Encoding": "chunked"})
            request.chunk(b"page")
            request.chunk(b"")

        self.start_rule(ttlSeconds=600, edit=lambda text: text.replace(" 5s;", " 600s;").replace("$edge_host$edge_url", "$edge_url"))
        self.sends({"Vary": "*"})
        self.ask("/private")
        wait_for("the mark", lambda: list(self.proxy.folder.glob("tmp/unkept/url-*--*")))
        together = threading.Barrier(6, timeout=20)
        self.origin.respond = lambda request: (together.wait(), request.reply({"Vary": "*"}))
        self.assertEqual({one.status for one in self.ask_together("/private")}, {200})
        self.origin.respond, self.origin.requests = page, []
        self.assertEqual({one.body for one in self.ask_together("/public")}, {b"page"})
        self.assertEqual(len(self.origin.requests), 1, "other URLs of the rule are still collapsed")

    def test_a_second_origin_takes_over_only_what_is_safe_to_repeat(self):
        second = self.enterContext(Origin())
        self.start({"cdn": {"paths": [{"match": "/a", "ttlSeconds": 1}],
                            "origins": [{"name": "web"}, {"name": "second", "host": "127.0.0.1", "port": second.server_port}]}})
        for status in (404, 500, 502, 503, 504):
            self.sends({}, status=status)
            self.assertEqual((self.ask().status, self.ask(method="POST").status), (200 if status > 500 else status, status))
        self.assertEqual(len(self.origin.requests), 10)
        self.origin.__exit__()
        (self.proxy.folder / "tmp/leaving").touch()  # adds two of nginx's ten internal redirects
        time.sleep(1.1)  # the edge looks for it once a second
        self.assertEqual(self.ask().status, 200)


class Costs(Cached):
    """They compare CPU times within one run."""

    def cost(self, edge, path, headers="", count=1):
        clients = edge.connect(16)
        before = edge.cpu_seconds()
        for _ in range(count):
            self.assertEqual(set(ask(clients, path, headers)), {200}, path[:40])
        return edge.cpu_seconds() - before

    def test_an_uncacheable_page_costs_at_most_three_unlisted_ones(self):
        web, static = self.enterContext(web_stub()), {"match": "/static/*", "ttlSeconds": 600}
        whole_site = {"match": "/*", "ttlFromOrigin": True, "bypassCookies": ["sessionid"], "compress": True}
        edges = [self.enterContext(Proxy(PLUGIN, {"loadBalancer": {"algorithm": "RoundRobin"}, "cdn": {"paths": paths}}, [web]))
                 for paths in ([static], [static, whole_site])]
        for edge in edges:
            get(edge.port, "/page")
        rounds = [[self.cost(edge, "/page", "Cookie: _ga=1\r\n", 20) for edge in edges] for _ in range(9)]
        self.assertLessEqual(statistics.median(ruled / unlisted for unlisted, ruled in rounds), 3)

    def test_no_pattern_takes_more_than_linear_time(self):
        self.start({"cdn": {"paths": [{"match": "/*/*/*/*/*.jpg", "ttlSeconds": 600},
                                      {"match": "/*", "ttlSeconds": 600, "bypassCookies": ["wp_*"], "cacheKey": {"query": ["q"]}}]}})
        harmless = self.cost(self.proxy, "/" + "a" * 16000)
        for path, headers in (("/" + "a/" * 8000 + "x.jpg.html", ""), ("/?" + "&".join(map(str, range(3000))), ""),
                              ("/", "Cookie:" + " wp_" * 4000 + "\r\n")):
            self.assertLess(self.cost(self.proxy, path, headers), 10 * harmless + 0.05, (path + headers)[:40])

    def test_wildcards_match_what_a_shell_would(self):
        for match in ("/*a*ab*b", "/a*/**/b*", "/*.a+*a"):
            self.start({"cdn": {"paths": [{"match": match, "ttlSeconds": 600}]}})
            draw = random.Random(match)
            for _ in range(60):
                filled = re.sub(r"\*", lambda _: "".join(draw.choices(("a", "b", "/b", "ab"), k=draw.randrange(3))), match)
                path = filled if draw.random() < 0.5 else filled[:(at := draw.randrange(1, len(filled)))] + filled[at + 1:]
                self.assertEqual(self.ask(path).cache != "PASS", fnmatch.fnmatchcase(path, match), (match, path))


if __name__ == "__main__":
    unittest.main()
