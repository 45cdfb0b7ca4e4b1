"""response_test.py PLUGIN [CLASS...]: what the planned load balancer counts and logs about a response. `Newer` needs HAProxy 3.3."""
import json
import re
import socket
import time
import unittest

from scene import Scene, wait_for
from planned_proxies import UPGRADE, ask, get, send

LAYOUTS = ({}, {"retry": {"attempts": 1}})
QUEUE_OF_ONE = {"bulkhead": {"maxConcurrentRequests": 2}}


def as_the_path_says(request):
    """/SECONDS/WHAT"""
    _, seconds, what = request.path.split("/")
    time.sleep(float(seconds))
    request.rfile.read(int(request.headers.get("Content-Length", 0)))
    if what in ("broken", "cut"):
        if what == "cut":
            request.begin({"Content-Length": 9})
            time.sleep(0.3)
        request.close_connection = True
    elif what == "download":
        request.begin({"Content-Length": 2})
        time.sleep(0.8)
        request.wfile.write(b"ok")
    else:
        headers = {"Content-Type": "text/event-stream; charset=utf-8"} if what == "events" else {}
        request.reply(headers, status=504 if what == "504" else 200)


class Balancer(Scene):
    def serve(self, resilience, **more):
        self.origin.respond = as_the_path_says
        self.start({"resilience": {"timeoutSeconds": 2, **resilience},
                    "monitoring": {"slowMilliseconds": 500, "requestLogs": True}, **more})

    def counts(self):
        usage = self.proxy.usage()
        return usage["timed"], usage["slow"]

    def lines(self):
        return [json.loads(line) for line in (self.proxy.folder / "log").read_text().splitlines(True) if re.match(r"\{.*\n", line)]

    def line_of(self, path):
        wait_for(f"the line of {path}", lambda: any(line.get("path") == path for line in self.lines()), 10)
        return next(line for line in self.lines() if line.get("path") == path)

    def leave(self, path, seconds):
        with socket.create_connection(("127.0.0.1", self.proxy.port)) as client:
            send([client], path)
            time.sleep(seconds)


class SlowResponses(Balancer):
    def test_a_late_start_and_a_timeout_count_once(self):
        for layout in LAYOUTS:
            with self.subTest(layout):
                self.serve(layout)
                self.assertEqual([self.ask(path).status for path in ("/0/page", "/0/download")], [200, 200])
                self.assertEqual(self.counts(), (2, 0))
                self.assertEqual([self.ask(path).status for path in ("/0.7/page", "/3/page")], [200, 504])
                self.assertEqual(self.counts(), (4, 2))

    def test_streams_uploads_health_checks_and_refusals_are_not_timed(self):
        self.serve({"rateLimits": [{"path": "/0/limited", "requests": 1}]})
        self.ask("/0.7/events")
        self.ask("/0.7/page", {"Accept": "text/event-stream"})
        ask(self.proxy.connect(1), "/0.7/page", UPGRADE)
        self.assertEqual(ask(self.proxy.connect(1), "/0.7/page", "Content-Length: 200000\r\n\r\n" + "x" * 199998), {200: 1})
        self.ask("/healthz")
        self.assertEqual(self.counts(), (0, 0))
        self.assertEqual([self.ask("/0/limited").status for _ in range(2)], [200, 429])
        self.assertEqual(self.counts(), (1, 0))

    def test_an_offer_to_upgrade_to_http_2_is_no_stream(self):
        self.serve({})
        self.assertEqual(self.ask("/0.7/page", {"Upgrade": "h2c", "Connection": "Upgrade"}).status, 200)
        self.assertEqual(self.counts(), (1, 1))

    def test_a_request_that_is_given_up_late(self):
        for layout in LAYOUTS:
            with self.subTest(layout):
                self.serve(layout)
                self.leave("/1.5/page", 0.8)
                wait_for("a slow response", lambda: self.counts() == (1, 1), 10)


class StaticResponses(Balancer):
    def failures(self):
        """Those that HAProxy's exporter has, and the others."""
        metrics = get(self.proxy.admin, "/metrics?scope=frontend")[1]
        return int(re.search(rb'responses_total\{proxy="public",code="5xx"\} (\d+)', metrics)[1]), self.proxy.usage()["static"]

    def test_each_is_one_failure(self):
        for layout, status, failures in (({}, 200, (1, 3)), (LAYOUTS[1], 429, (1, 3)), ({}, 503, (4, 0))):
            with self.subTest(layout=layout, status=status):
                self.serve({**layout, "timeoutSeconds": 1, "circuitBreaker": {"minimumRequests": 3, "windowSeconds": 300},
                            "degradation": {"staticResponse": {"statusCode": status, "body": "busy"}}})
                self.assertEqual([self.ask(path).status for path in ("/0/page", "/0/504", "/2/page")], [200, 504, status])
                self.assertEqual([self.ask("/0/page").body for _ in range(2)], [b"busy"] * 2, "the breaker is open")
                wait_for(f"the counts {failures}", lambda: self.failures() == failures, 10)

    def test_a_canary_counts_its_visitor_as_failed(self):
        self.serve({"timeoutSeconds": 1, "degradation": {"staticResponse": {"statusCode": 200}}}, web={"canary": {}})
        now = int(time.time())
        (self.proxy.folder / "etc/scalableapp/canary").write_text(f"{now + 900} {now}:50:9000:{now}")
        wait_for("a running canary", lambda: b'"percent":50' in get(self.proxy.admin, "/release")[1])
        self.assertEqual(self.ask("/2/page").status, 200)
        report = json.loads(get(self.proxy.admin, "/release")[1])
        self.assertEqual([report["new"][count] + report["old"][count] for count in ("visitors", "failed", "rejected")], [1, 1, 0])
        self.assertEqual(self.proxy.usage()["static"], 1)

    def test_the_maintenance_page_is_neither_static_nor_timed(self):
        self.serve({"degradation": {"staticResponse": {"statusCode": 200}}}, maintenance={"enabled": True})
        self.assertEqual(self.ask("/0/page").status, 503)
        self.assertEqual((self.proxy.usage()["static"], self.counts()), (0, (0, 0)))


class RequestLog(Balancer):
    def test_the_pod_its_time_and_the_end(self):
        for layout, more in (({}, {}), (LAYOUTS[1], {}), ({}, {"web": {"canary": {}}})):
            with self.subTest(layout=layout, more=more):
                self.serve({**layout, "timeoutSeconds": 1}, **more)
                ask(self.proxy.connect(1), "/a malformed request")
                for path, status, end in (("/0.3/page", 200, "--"), ("/0.3/504", 504, "--"),
                                          ("/2/page", 504, "sH"), ("/0/broken", 502, "SH")):
                    response = self.ask(path, method="POST")
                    self.assertEqual([name for name in response.headers if "scalableapp" in name], [])
                    line = self.line_of(path)
                    self.assertEqual((line["status"], line["pod"], line["end"]), (status, "127.0.0.1", end), line)
                    self.assertTrue(line["podMilliseconds"] >= 290 if end == "--" else line["podMilliseconds"] == -1, line)
                self.assertEqual(len(self.lines()), 5)

    def test_the_time_in_the_queue(self):
        for layout in LAYOUTS:
            with self.subTest(layout):
                self.serve({**layout, **QUEUE_OF_ONE, "timeoutSeconds": 9})
                self.origin.requests.clear()
                send(self.proxy.connect(1), "/1.5/page")
                wait_for("a full pod", lambda: self.origin.requests)
                self.ask("/0/page")
                line = self.line_of("/0/page")
                self.assertGreater(line["queueMilliseconds"], max(300, line["podMilliseconds"]), line)
                self.assertEqual(self.counts(), (2, 2))


class Newer(Balancer):
    def setUp(self):
        self.needs_haproxy(3, 3)
        super().setUp()

    def test_the_log_has_the_pod_that_a_client_left_and_a_response_that_was_cut(self):
        for layout in LAYOUTS:
            with self.subTest(layout):
                self.serve(layout)
                self.leave("/1.5/page", 0.3)
                left = (self.line_of("/1.5/page")["requestId"], "127.0.0.1", "CH")
                wait_for("the pod", lambda: left in [(one["requestId"], one["pod"], one["end"]) for one in self.lines()], 10)
                self.open("/0/cut")
                self.assertEqual(self.line_of("/0/cut")["end"], "SD")

    def test_a_request_that_is_given_up_in_a_long_queue_is_slow(self):
        for layout in LAYOUTS:
            with self.subTest(layout):
                self.serve({**layout, **QUEUE_OF_ONE, "timeoutSeconds": 60})
                self.origin.requests.clear()
                send(self.proxy.connect(1), "/20/page")
                wait_for("a full pod", lambda: self.origin.requests)
                self.leave("/0/page", 2.5)
                wait_for("a slow response", lambda: self.counts() == (1, 1), 10)


if __name__ == "__main__":
    unittest.main()
