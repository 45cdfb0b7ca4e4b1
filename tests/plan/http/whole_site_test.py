"""whole_site_test.py PLUGIN [CLASS...]: the manual's rule for a whole site breaks no site. SEEDS=1,2 chooses the random cases."""
import concurrent.futures
import email.utils
import os
import random
import time
import unittest
from email.message import Message

from scene import Handler, Scene, wait_for

WHOLE_SITE = {"match": "/*", "ttlFromOrigin": True, "bypassCookies": ["sessionid"], "compress": True}
ANALYTICS = {"Cookie": "_ga=1"}
Headers = dict[str, str]

LIFETIMES: list[Headers] = [{"Cache-Control": "max-age=600"}, {"Cache-Control": "public, s-maxage=600, must-revalidate"},
                            {"CDN-Cache-Control": "max-age=600", "Cache-Control": "max-age=0"}, {"Surrogate-Control": "max-age=600"}]
NO_LIFETIMES: list[Headers] = [{}, {"Cache-Control": "public"}, {"Cache-Control": "max-age=0, must-revalidate"}, {"Expires": "0"},
                               {"Expires": "Sat, 01 Jan 2000 00:00:00 GMT"}, {"Cache-Control": 'a="max-age=600"'}]
REFUSALS: list[Headers] = [{"Cache-Control": f"max-age=600, {word}"} for word in ("private", "no-store", "no-cache", "s-maxage=0")] + [
    {"CDN-Cache-Control": "no-store"}, {"Surrogate-Control": "max-age=0"}, {"Set-Cookie": "a=1"}, {"Vary": "*"}, {"Age": "5"},
    {"Content-Type": "text/event-stream"}]
OTHER_HEADERS: list[Headers] = [{"X-Accel-Buffering": "no"}, {"Vary": "Cookie"}, {"ETag": '"1"'}, {"Transfer-Encoding": "chunked"}]
CONDITIONS: list[Headers] = [{}, {}, {}, {"If-None-Match": '"0"'}, {"If-None-Match": '"1"'}, {"Range": "bytes=0-", "If-Range": '"1"'},
                             {"If-Modified-Since": "Sat, 01 Jan 2000 00:00:00 GMT"}, {"If-Match": '"1"'}, {"Range": "bytes=2000000-"}]


def respond(request: Handler, headers: Headers, status: int) -> None:
    """Repeats the cookie in the body, and in a header that nginx would carry from one response to the next."""
    cookie = request.headers.get("Cookie", "nobody")
    headers = {"Content-Disposition": f'inline; filename="{cookie}"', **headers}
    if status == 200 and request.headers.get("If-None-Match", "") == headers.get("ETag"):
        request.begin({name: value for name, value in headers.items() if name != "Transfer-Encoding"}, 304)
    elif "Transfer-Encoding" in headers:
        request.begin(headers, status)
        for part in (cookie.encode(), b"") if request.command == "GET" else ():
            request.chunk(part)
    else:
        request.reply(headers, cookie.encode(), status)


class WholeSite(Scene):
    def setUp(self) -> None:
        super().setUp()
        self.start({"cdn": {"paths": [{"match": "/fixed/*", "ttlSeconds": 1}, {"match": "/plain/*", "ttlFromOrigin": True},
                                      {"match": "/search", "ttlFromOrigin": True, "cacheKey": {"query": ["q"]}}, WHOLE_SITE],
                            "staleWhileRevalidateSeconds": 0}})

    def await_refill(self, requests: int) -> None:
        """Waits until the origin has had that many requests, and the edge has stored a copy or marked a URL."""
        def has_result() -> bool:
            return any(self.proxy.folder.glob("tmp/unkept/url-*--*")) or any(self.proxy.folder.glob("var/cache/edge/kept/*/*/" + "?" * 32))

        wait_for("the refill", lambda: len(self.origin.requests) >= requests and has_result())

    def cookies_at_origin(self) -> list[str | None]:
        seen, self.origin.requests = self.origin.requests, []
        return [headers["Cookie"] for headers in seen]


class AnyHeaders(WholeSite):
    def test_random_requests_and_responses(self) -> None:
        for seed in os.environ.get("SEEDS", "1,2").split(","):
            draw = random.Random(int(seed))
            for number in range(100):
                self.try_url(draw, f"{draw.choice(('', '/plain'))}/{seed}/{number}")

    def try_url(self, draw: random.Random, path: str) -> None:
        lifetime, refusal = draw.choice(LIFETIMES + NO_LIFETIMES), draw.choice(REFUSALS) if draw.random() < 0.4 else {}
        parts = (*draw.sample(OTHER_HEADERS, draw.randrange(4)), lifetime, refusal)
        headers = {name: value for part in parts for name, value in part.items()}
        status = draw.choice((200, 200, 200, 200, 302, 400, 401, 404, 418, 429, 503))
        is_reusable = lifetime in LIFETIMES and not refusal and status not in (401, 429, 503)
        seen: list[tuple[str, Message]] = []

        def record(request: Handler) -> None:
            if request.path == path:  # and not a late refill of the previous URL
                seen.append((request.command, request.headers))
                respond(request, headers, status)
            else:
                request.reply(status=503)

        self.origin.respond = record
        for cookie in draw.choices(("name=alice", "name=bob", None), k=4):
            sent, method = {**draw.choice(CONDITIONS), **({"Cookie": cookie} if cookie else {})}, draw.choice(("GET",) * 5 + ("HEAD",))
            with self.subTest(path=path, method=method, sent=sent, status=status, headers=headers):
                seen.clear()
                response = self.ask(path, sent, method)
                received = response.body.decode() + str(response.headers)
                for name in {"name=alice", "name=bob"} - {cookie if seen else None}:
                    self.assertNotIn(name, received, "a response to a request with cookies was stored")
                self.assertNotRegex(received + "".join(str(one) for _, one in seen), "(?i)X-?Edge(?!-Key)")
                self.assertLessEqual(sum("Cookie" in one for _, one in seen), 1)
                if not is_reusable:
                    self.assertEqual([(command, {name: one[name] for name in sent}) for command, one in seen], [(method, sent)])
                    self.assertIn(cookie or "nobody", received)
        if is_reusable:
            self.ask_until_hit(path)


class Steps(WholeSite):
    def test_the_shared_copy_is_fetched_without_cookies(self) -> None:
        self.origin.respond = lambda request: respond(request, {"Cache-Control": "max-age=600", "Vary": "Cookie"}, 200)
        self.assertEqual(self.ask("/", ANALYTICS).body, b"_ga=1")
        self.await_refill(2)
        self.assertEqual(self.ask("/", ANALYTICS).body, b"nobody")
        self.assertEqual(self.cookies_at_origin(), ["_ga=1", None])
        self.assertEqual([self.ask("/plain/", headers).body for headers in ({}, ANALYTICS)], [b"nobody", b"_ga=1"],
                         "only bypassCookies overrides Vary")

    def test_a_page_that_needs_a_cookie_keeps_it(self) -> None:
        self.origin.respond = lambda request: respond(request, *(({"Cache-Control": "max-age=600"}, 200) if request.headers["Cookie"]
                                                                 else ({}, 403)))
        self.assertEqual(self.ask("/", ANALYTICS).body, b"_ga=1")
        self.await_refill(2)
        self.assertEqual({self.ask("/", ANALYTICS).body for _ in range(100)}, {b"_ga=1"})
        self.assertLess(self.cookies_at_origin().count(None), 20, "only a sample is followed by a refill")

    def test_a_refill_stores_no_refusal_in_place_of_a_success(self) -> None:
        self.origin.respond = lambda request: respond(request, {}, 200 if request.headers["X-Api-Key"] else 404)
        self.ask("/fixed/", {"X-Api-Key": "alice"})
        self.await_refill(2)
        self.assertEqual(self.ask("/fixed/", {"X-Api-Key": "alice"}).status, 200)

    def test_a_renewal_is_not_stored_under_a_variant_that_it_did_not_ask_for(self) -> None:
        self.sends({"Cache-Control": "max-age=1"})
        for path in ("/", "/fixed/"):
            self.ask(path)
        time.sleep(2.1)
        self.origin.respond = lambda request: request.reply({"Cache-Control": "max-age=600", "Vary": "Accept, RSC"},
                                                            request.headers.get("RSC", "html").encode())
        for path in ("/", "/fixed/"):
            self.assertEqual([self.ask(path, headers).body for headers in ({"RSC": "1"}, {}, {"RSC": "1"})], [b"1", b"html", b"1"])

    def test_a_tab_in_a_header_fakes_no_part_of_the_key(self) -> None:
        self.origin.respond = lambda request: respond(request, {}, 200)
        self.assertEqual(self.ask("/fixed/", {"Origin": "a\tcookie=alice"}).cache, "PASS")

    def test_an_error_of_the_shared_copy_is_not_the_visitors(self) -> None:
        for status in (429, 500, 503):
            page = {"Cache-Control": "max-age=600"}
            self.origin.respond = lambda request: respond(request, *((page, 200) if request.headers["Cookie"] else ({}, status)))
            response = self.ask(f"/{status}", ANALYTICS)
            self.assertEqual((response.status, response.body), (200, b"_ga=1"))
            self.sends(page)
            self.assertEqual(self.ask_until_hit(f"/{status}").status, 200)

    def test_a_response_that_expires_at_its_date_is_not_shared(self) -> None:
        def expired(request: Handler) -> None:
            now = email.utils.formatdate(time.time() + 30, usegmt=True)  # a clock that is ahead, so that no second's end matters
            request.date_time_string = lambda: now
            respond(request, {"Expires": now}, 200)

        self.origin.respond = expired
        self.assertEqual([self.ask("/", headers).body for headers in ({}, ANALYTICS)], [b"nobody", b"_ga=1"])
        self.sends({"Expires": email.utils.formatdate(time.time() + 600, usegmt=True)})
        self.assertEqual([self.ask("/later").cache for _ in range(2)], ["MISS", "HIT"])

    def test_a_get_with_a_body_passes_the_cache(self) -> None:
        self.origin.respond = lambda request: request.reply({"Cache-Control": "max-age=600"},
                                                            request.rfile.read(int(request.headers["Content-Length"] or 0)))
        for path, headers in (("/a", {}), ("/b", ANALYTICS), ("/fixed/c", {})):
            self.origin.requests = []
            self.assertEqual((self.ask(path, headers, body=b"alice").body, len(self.origin.requests)), (b"alice", 1), path)
            self.assertEqual(self.ask(path).body, b"", path)
        self.ask("/empty")
        self.assertEqual(self.ask("/empty", {"Content-Length": "0"}).cache, "HIT")

    def test_a_page_that_becomes_private(self) -> None:
        self.sends({"Cache-Control": "max-age=1"})
        self.ask()
        time.sleep(2.1)
        self.origin.respond = lambda request: respond(request, {"Cache-Control": "private", "ETag": '"1"'}, 200)
        self.assertEqual(self.ask("/", ANALYTICS).body, b"_ga=1")
        self.origin.requests = []
        self.assertEqual(self.ask("/", ANALYTICS).body, b"_ga=1")
        self.assertEqual(self.ask("/", {**ANALYTICS, "If-None-Match": '"1"'}).status, 304, "this says nothing about the old copy")
        self.assertEqual(self.cookies_at_origin(), ["_ga=1"] * 2)

    def test_only_a_response_that_is_not_stored_gets_the_whole_query(self) -> None:
        for directives in ("private", "max-age=1"):
            self.origin.respond = lambda request: request.reply({"Cache-Control": directives}, request.path.encode())
            self.assertEqual(self.ask("/search?q=a&page=2").body, b"/search?q=a&page=2")
        self.assertEqual(self.ask_until_hit("/search?q=a&page=2").body, b"/search?q=a")
        for mark in self.proxy.folder.glob("tmp/unkept/url-*"):
            mark.unlink()
        time.sleep(2.1)
        response = self.ask("/search?q=a&page=3", ANALYTICS)
        self.assertEqual((response.cache, response.body), ("EXPIRED", b"/search?q=a"))

    def test_a_personal_page_is_not_compressed(self) -> None:
        self.sends({"Content-Type": "text/html"}, b"secret" * 1000)
        self.assertEqual(self.ask("/", {**ANALYTICS, "Accept-Encoding": "gzip"}).body, b"secret" * 1000)

    def test_a_stream_is_requested_once_and_not_held_back(self) -> None:
        for number, headers in enumerate(({"Content-Type": "text/event-stream"}, {"X-Accel-Buffering": "no"}, {})):
            self.origin.respond = lambda request: request.begin({**headers, "Transfer-Encoding": "chunked"}) or request.chunk(b"first\n")
            for _ in range(2):
                self.assertEqual(self.open(f"/{number}", ANALYTICS).readline(), b"first\n")
            self.assertEqual(self.cookies_at_origin(), ["_ga=1"] * 2)

    def test_an_asset_is_stored_despite_x_accel_buffering(self) -> None:
        for number, headers in enumerate(({"Cache-Control": "max-age=600, immutable", "Transfer-Encoding": "chunked"}, {})):
            self.origin.respond = lambda request: respond(request, {"X-Accel-Buffering": "no", **headers}, 200)
            self.assertEqual([self.ask(f"/fixed/{number}").cache for _ in range(2)], ["MISS", "HIT"])

    def test_a_large_file_is_never_fetched_whole_for_a_range(self) -> None:
        self.sends({"Cache-Control": "max-age=600", "Content-Range": "bytes 0-1/200000000"}, b"ab", 206)
        self.assertEqual([self.ask("/", {"Range": "bytes=0-1"}).body for _ in range(2)], [b"ab"] * 2)
        self.assertEqual([headers["Range"] for headers in self.origin.requests], ["bytes=0-1"] * 2)


class Browsers(WholeSite):
    def test_a_file_without_a_lifetime_gets_304(self) -> None:
        self.origin.respond = lambda request: respond(request, {"Cache-Control": "public, max-age=0", "ETag": '"1"'}, 200)
        self.assertEqual([self.ask("/", {"If-None-Match": '"1"'}).status for _ in range(2)], [304, 304])

    def test_a_revalidated_response_is_fresh_and_a_stale_one_is_not(self) -> None:
        self.origin.respond = lambda request: respond(request, {"Cache-Control": "max-age=1", "ETag": '"1"'}, 200)
        for path in ("/a", "/b"):
            self.ask(path)
        time.sleep(3.1)
        asked = time.time()
        response = self.ask("/a", ANALYTICS)
        self.assertEqual((response.cache, response.getheader("Age")), ("REVALIDATED", None))
        self.assertGreater(email.utils.parsedate_to_datetime(response.getheader("Date")).timestamp(), asked - 1.5)
        self.sends({}, status=503)
        response = self.ask("/b", ANALYTICS)
        self.assertEqual(response.cache, "STALE")
        self.assertGreater(int(response.getheader("Age")), 1)

    def test_a_range_renews_no_outdated_file(self) -> None:
        for version in "12":
            time.sleep(2.1 if version == "2" else 0)
            headers = {"Cache-Control": "max-age=1", "ETag": f'"{version}"'}
            self.origin.respond = lambda request: (request.begin(headers, 304) if request.headers["If-None-Match"] == headers["ETag"]
                                                   else request.reply(headers, version.encode()))
            for path in ("/fixed/file", "/file"):
                self.ask(path, {"Range": "bytes=2000000-2000001", "If-None-Match": '"2"'})
                self.assertEqual(self.ask(path).body, version.encode(), path)


class Rushes(WholeSite):
    def rush(self, path: str, has_cookie: bool, body: bytes) -> None:
        self.origin.requests = []
        with concurrent.futures.ThreadPoolExecutor(30) as pool:
            responses = pool.map(lambda number: self.ask(path, {"Cookie": f"_ga={number}"} if has_cookie else {}), range(30))
            self.assertEqual({(one.status, one.body) for one in responses}, {(200, body)})
        self.assertLessEqual(len(self.origin.requests), 3, path)

    def test_a_cold_cache_and_an_expired_page_cause_few_fetches(self) -> None:
        self.sends({}, status=404)
        self.ask("/favicon.ico")
        pages = {"/changes": False, "/changes?cookie": True, "/stays": False, "/stays?cookie": True}
        for version in "12":
            time.sleep(3.1 if version == "2" else 0)
            for path, has_cookie in pages.items():
                content = version if "changes" in path else "1"
                headers = {"Cache-Control": "s-maxage=2, must-revalidate", "Vary": "Cookie", "ETag": f'"{content}"'}
                self.origin.respond = lambda request: time.sleep(0.3) or (
                    request.begin(headers, 304) if request.headers["If-None-Match"] == headers["ETag"]
                    else request.reply(headers, content.encode()))
                self.rush(path, has_cookie, content.encode())

    def test_a_far_range_does_not_end_the_collapsing(self) -> None:
        self.sends({"Cache-Control": "max-age=600", "Content-Range": "bytes 2000000-2000001/3000000"}, b"ab", 206)
        self.ask("/", {"Range": "bytes=2000000-2000001"})
        self.origin.respond = lambda request: time.sleep(0.3) or request.reply({"Cache-Control": "max-age=600"}, b"film")
        self.rush("/", False, b"film")

    def test_the_mark_of_another_url_does_not_end_the_renewal(self) -> None:
        self.sends({}, status=404)
        self.ask()  # leaves the mark that any URL with the same hash would
        wait_for("the mark", lambda: list(self.proxy.folder.glob("tmp/unkept/url-*")))
        headers = {"Cache-Control": "s-maxage=2, must-revalidate", "ETag": '"1"'}
        self.origin.respond = lambda request: time.sleep(0.3) or respond(request, headers, 200)
        self.ask_until_hit()
        for has_cookie in (False, True):
            time.sleep(3.1)
            self.rush("/", has_cookie, b"nobody")
            self.assertEqual({one["If-None-Match"] for one in self.origin.requests}, {'"1"'})

    def test_a_failing_origin_is_not_asked_by_everybody(self) -> None:
        self.sends({"Cache-Control": "max-age=1"}, b"old")
        self.ask()
        time.sleep(2.1)
        self.origin.respond = lambda request: time.sleep(0.3) or request.reply(status=503)
        self.rush("/", True, b"old")

    def test_a_background_refresh_sends_no_cookie(self) -> None:
        self.sends({"Cache-Control": "max-age=1, stale-while-revalidate=600"}, b"old")
        self.ask()
        self.origin.respond = lambda request: respond(request, {"Cache-Control": "max-age=600"}, 200)
        wait_for("the new page", lambda: self.ask("/", ANALYTICS).body == b"nobody")
        self.assertEqual(self.cookies_at_origin(), [None, None])


if __name__ == "__main__":
    unittest.main()
