"""judge_test.py PLUGIN: random visitors of random pages, behind an edge and a load balancer. SEEDS=1,2 chooses the cases.

The application numbers its responses, and records the request for which it made each. The judge compares that request with the
visitor's own.
"""
import dataclasses
import itertools
import os
import random
import threading
import time
import unittest
from email.message import Message

from scene import Handler, Scene

Headers = dict[str, str]

RULES = {"fixed": {"ttlSeconds": 1}, "fixed-site": {"ttlSeconds": 1, "bypassCookies": ["sessionid"], "compress": True},
         "followed": {"ttlFromOrigin": True}, "site": {"ttlFromOrigin": True, "bypassCookies": ["sessionid"], "compress": True},
         "keyed": {"ttlSeconds": 1, "cacheKey": {"headers": ["X-Tenant"], "query": []}}}
CREDENTIALS = {"Cookie": "sessionid={}", "Authorization": "Bearer {}", "X-Api-Key": "{}", "X-Auth-Request-User": "{}", "api_key": "{}"}
BROWSER = {"User-Agent": "Mozilla/5.0", "Accept": "text/html,*/*;q=0.8", "Accept-Encoding": "gzip, br", "Sec-Fetch-Mode": "navigate",
           "Referer": "https://www.example/", "Upgrade-Insecure-Requests": "1"}
ADDITIONS: list[Headers] = [{}, BROWSER, {**BROWSER, "Cookie": "_ga=1"},
                            {**BROWSER, "X-Forwarded-For": "192.0.2.1", "X-Request-Id": "0123456789", "X-Envoy-Attempt-Count": "1"},
                            {"Forwarded": "for=192.0.2.1", "X-Forwarded-Server": "traefik", "traceparent": "00-1-2-01"}]
CACHE_CONTROLS = [None, None, "max-age=1", "max-age=1", "public, s-maxage=1, stale-while-revalidate=60", "private", "no-store"]
VARYING = [None, None, "Accept-Language", "X-Tenant", "RSC"]
WAY_IN = {"Host": "evil.example", "X-Forwarded-Host": "evil.example", "X_Forwarded_Host": "evil.example", "X-Forwarded-Proto": "evil",
          "X-Forwarded_Proto": "evil", "Forwarded": "host=evil.example", "X-Original-URL": "/evil"}


@dataclasses.dataclass
class Page:
    """`account` refuses a stranger, `greeting` serves everybody, and `link` works once."""
    path: str
    kind: str
    cache_control: str | None
    vary: str | None


@dataclasses.dataclass
class Record:
    """A request as the application got it, and the status of its response."""
    headers: Message
    status: int


def user_of(headers: Message) -> str | None:
    return next((user for user in ("alice", "bob") if user in str(headers)), None)


class Judge(Scene):
    def setUp(self) -> None:
        super().setUp()
        self.pages: dict[str, Page] = {}
        self.records: list[Record] = []
        self.spent: set[str] = set()
        self.lock = threading.Lock()
        self.origin.respond = self.respond
        self.start({"loadBalancer": {"algorithm": "RoundRobin"},
                    "cdn": {"paths": [{"match": f"/{name}/*", **rule} for name, rule in RULES.items()], "staleWhileRevalidateSeconds": 0}})

    def respond(self, request: Handler) -> None:
        page, status = self.pages[request.path.partition("?")[0]], 200
        with self.lock:
            if page.kind == "account" and not user_of(request.headers):
                status = 401
            elif page.kind == "link" and request.command == "GET":
                status = 410 if page.path in self.spent else 200
                self.spent.add(page.path)
            self.records.append(Record(request.headers, status))
            headers = {"X-Record": len(self.records) - 1, "Cache-Control": page.cache_control, "Vary": page.vary}
        request.reply({name: value for name, value in headers.items() if value is not None}, status=status)

    def visit(self, page: Page, headers: Headers, query: str = "") -> tuple[Record, bool, str]:
        """Returns the record of the response, whether that was made during the visit, and the response's X-Cache."""
        before = len(self.records)
        response = self.ask(page.path + query, headers)
        number = int(response.headers["X-Record"])
        return self.records[number], number >= before, response.cache

    def draw_pages(self, kinds: list[str], count: int) -> list[tuple[random.Random, Page]]:
        drawn = []
        for seed, number in itertools.product(os.environ.get("SEEDS", "1").split(","), range(count)):
            draw = random.Random(f"{seed}/{number}")
            path = f"/{draw.choice(list(RULES))}/{seed}/{number}"
            self.pages[path] = Page(path, draw.choice(kinds), draw.choice(CACHE_CONTROLS), draw.choice(VARYING))
            drawn.append((draw, self.pages[path]))
        return drawn

    def draw_visitor(self, draw: random.Random, page: Page) -> tuple[str | None, Headers]:
        user, headers = draw.choice(("alice", "bob", None)), dict(draw.choice(ADDITIONS))
        if user:
            name = draw.choice(list(CREDENTIALS))
            headers[name] = CREDENTIALS[name].format(user)
        if page.vary and (value := draw.choice(("de", "fr", None))):
            headers[page.vary] = value
        return user, headers

    def test_a_response_is_the_visitors_own_or_a_strangers_and_of_the_right_variant(self) -> None:
        pages, hits = self.draw_pages(["account", "greeting"], 60), 0
        for turn in range(2):
            time.sleep(2.1 * turn)  # the copies expire
            for (draw, page), _ in itertools.product(pages, range(5)):
                user, headers = self.draw_visitor(draw, page)
                way_in = dict([draw.choice(list(WAY_IN.items()))]) if draw.random() < 0.2 else {}
                with self.subTest(page=page, headers=headers, way_in=way_in):
                    record, is_new, cache = self.visit(page, {**headers, **way_in})
                    hits += cache == "HIT"
                    self.assertIn(user_of(record.headers), (None, user if is_new else None), "whose response it is")
                    if page.kind == "account":
                        self.assertEqual(record.status, 200 if user else 401)
                    if page.vary:
                        self.assertEqual(record.headers[page.vary], headers.get(page.vary), "the variant")
                    if not way_in:
                        self.assertNotIn("evil", str(record.headers), "another visitor's way in")
        self.assertGreater(hits, 10, "too little was cached for a verdict")

    def test_a_link_that_works_once_works_for_its_visitor(self) -> None:
        for draw, page in self.draw_pages(["link"], 100):
            user, headers = self.draw_visitor(draw, page)
            with self.subTest(page=page, headers=headers):
                if draw.random() < 0.3:
                    self.ask(page.path, headers, "HEAD")  # as a mail scanner does
                record, _, _ = self.visit(page, headers, draw.choice(("", "?token=1")))
                self.assertEqual(record.status, 200)
                self.assertEqual((user_of(record.headers), record.headers["Cookie"]), (user, headers.get("Cookie")))

    def test_added_headers_keep_no_public_page_from_being_cached(self) -> None:
        for rule, vary, (number, headers) in itertools.product(RULES, (None, "Accept-Language", "RSC"), enumerate(ADDITIONS)):
            path = f"/{rule}/{vary}/{number}"
            page = self.pages[path] = Page(path, "greeting", "max-age=60", vary)
            with self.subTest(page=page, headers=headers):
                self.ask_until_hit(page.path, headers)


if __name__ == "__main__":
    unittest.main()
