"""Which requests a load balancer counts as failed: the planned configuration in a real HAProxy on loopback.

    outcomes_test.py PLUGIN [CLASS...]

`Leaving` needs HAProxy 3.3 or later, which sees that a client has left.
"""
import contextlib
import socket
import subprocess
import sys
import time
import unittest
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "bench/lib"))
from planned_proxies import HAPROXY, Proxy, balancer_spec, get, send, status_at, statuses, wait_for, web_stub  # noqa: E402

PLUGIN = sys.argv.pop(1)
LONG_WAIT = 10.5
PAGE = "Accept: text/html\r\n"


class Site(contextlib.ExitStack):
    def __init__(self, spec: dict[str, Any]) -> None:
        super().__init__()
        self.web = self.enter_context(web_stub())
        self.proxy = self.enter_context(Proxy(PLUGIN, spec, [self.web]))

    def counts(self, *names: str) -> list[int]:
        usage = self.proxy.usage()
        return [usage[name]["weight"] if name == "hung" else usage[name] for name in names]

    def home(self) -> dict[str, int]:
        return dict(self.proxy.usage()["home"])

    def poll_for(self, seconds: int) -> None:
        for _ in range(seconds):
            time.sleep(1)
            self.proxy.usage()

    def status_for(self, agent: str, path: str) -> int:
        client = self.proxy.connect(1)[0]
        client.sendall(f"GET {path} HTTP/1.1\r\nHost: shop\r\nUser-Agent: {agent}\r\n\r\n".encode())
        return int(status_at(client))

    def wait(self, count: int, headers: str = "", path: str = "/stall") -> list[socket.socket]:
        """Clients whose requests have reached the pod, which does not answer them."""
        before, clients = self.waiting(), self.proxy.connect(count)
        send(clients, path, headers)
        wait_for("requests at the pod", lambda: self.waiting() == before + count)
        return list(clients)

    def waiting(self) -> int:
        return int(get(self.web, "/stalled")[1])

    def leave(self, clients: list[socket.socket]) -> None:
        for client in clients:
            before = self.waiting()
            client.close()
            wait_for("the end of the request", lambda: self.waiting() < before)

    def visit(self, path: str = "/", status: int = 200) -> None:
        assert get(self.proxy.port, path)[0] == status


class Counts(unittest.TestCase):
    def test_probes_count_neither_way(self) -> None:
        spec = balancer_spec(resilience={"timeoutSeconds": 1})
        spec["loadBalancer"]["healthPath"] = "/lb-health"
        with Site(spec) as site:
            for agent, path, status in (("ELB-HealthChecker/2.0", "/lb-health", 200), ("curl", "/healthz", 200),
                                        ("kube-probe/1.34", "/", 200), ("scalableapp-probe/operator", "/", 200),
                                        ("scalableapp-probe", "/stall", 504)):
                self.assertEqual(site.status_for(agent, path), status)
            self.assertEqual(site.counts("probes", "answered", "failed", "timed", "hung", "answeredAt"), [5, 0, 0, 0, 0, 0])
            site.visit()
            self.assertEqual(site.counts("probes", "answered", "failed"), [5, 1, 0])

    def test_an_error_without_a_wait_is_no_hang(self) -> None:
        with Site(balancer_spec()) as site:
            site.visit("/status/504", 504)
            self.assertEqual(site.counts("failed", "hung"), [1, 0])

    def test_a_redirect_within_the_site_does_not_show_that_pages_work(self) -> None:
        with Site(balancer_spec()) as site:
            for path in ("/to?/en/", "/to?en/", "/to?https://shop/login", "/to?/login?next=https://other/", "/robots.txt"):
                site.status_for("browser", path)
                self.assertEqual(site.counts("answeredAt"), [0], path)
            site.status_for("browser", "/to?https://other/")
            self.assertGreater(site.counts("answeredAt")[0], 0)
            self.assertEqual(site.counts("answered", "failed"), [6, 0])

    def test_timeouts_hang_until_a_pod_answers_whatever_status_the_visitor_gets(self) -> None:
        static = {"degradation": {"staticResponse": {"statusCode": 200, "body": "busy"}}}
        for more, status in (({}, 504), (static, 200), ({"retry": {}}, 504)):
            with self.subTest(more), Site(balancer_spec(resilience={"timeoutSeconds": 1, **more})) as site:
                self.assertEqual([site.status_for("browser", "/stall") for _ in range(2)], [status] * 2)
                self.assertEqual(site.counts("answered", "failed", "hung"), [0, 2, 10])
                hung = site.proxy.usage()["hung"]
                self.assertTrue(hung["first"] + 900 < hung["last"] < hung["end"] - 900, hung)
                site.visit()
                time.sleep(0.05)
                site.status_for("browser", "/stall")
                self.assertEqual(site.counts("answered", "failed", "hung"), [1, 3, 5])


class Scenes(unittest.TestCase):
    def side_by_side(self, scenes: list[tuple[Callable[[Site], None], dict[str, Any]]]) -> None:
        sites = [self.enterContext(Site(balancer_spec(**more))) for _, more in scenes]
        with ThreadPoolExecutor(len(scenes)) as pool:
            for name, result in [(scene.__name__, pool.submit(scene, site)) for (scene, _), site in zip(scenes, sites)]:
                with self.subTest(name):
                    result.result()


class Leaving(Scenes):
    def all_hang(self, site: Site) -> None:
        site.leave(site.wait(2))
        self.assertEqual(site.counts("answered", "failed"), [0, 0], "clients that leave early")
        clients = site.wait(3)
        time.sleep(LONG_WAIT)
        site.leave(clients)
        self.assertEqual(site.counts("answered", "failed", "abandoned", "hung"), [0, 3, 3, 15])

    def only_files_and_refusals_are_answered(self, site: Site) -> None:
        clients = site.wait(3)
        time.sleep(LONG_WAIT)
        site.visit("/favicon.ico")
        site.visit("/status/404", 404)
        site.leave(clients)
        self.assertEqual(site.counts("answered", "failed", "hung"), [2, 3, 15])

    def slow_files_are_cancelled_beside_quick_ones(self, site: Site) -> None:
        clients = site.wait(20, path="/stall.png")
        time.sleep(LONG_WAIT)
        for client in clients[:10]:
            site.visit("/logo.png")
            site.leave([client])
        self.assertEqual(site.counts("failed", "hung"), [0, 0])
        site.leave(clients[10:])
        self.assertEqual(site.counts("failed", "hung"), [6, 0])

    def callers_are_impatient(self, site: Site) -> None:
        clients = site.wait(12)
        time.sleep(2.1)
        site.leave(clients)
        self.assertEqual(site.counts("hung"), [12])

    def most_hang(self, site: Site) -> None:
        clients = site.wait(40)
        time.sleep(LONG_WAIT)
        for first in range(0, 40, 10):
            site.visit()
            site.leave(clients[first:first + 10])
        self.assertEqual(site.counts("answered", "failed", "hung"), [4, 35, 0])

    def polls_are_cancelled_beside_pages(self, site: Site) -> None:
        clients = site.wait(20)
        time.sleep(LONG_WAIT)
        for client in clients:
            site.visit()
            site.leave([client])
        self.assertEqual(site.counts("answered", "failed", "hung"), [20, 0, 0])

    def little_but_long_polls(self, site: Site) -> None:
        clients = site.wait(1)
        time.sleep(LONG_WAIT)
        get(site.web, "/release")
        self.assertEqual(statuses(clients), {200: 1})
        time.sleep(0.05)
        polls, pages = site.wait(20), site.wait(2, PAGE)
        time.sleep(LONG_WAIT)
        site.leave(polls)
        self.assertEqual(site.counts("failed", "hung"), [0, 20])
        site.leave(pages)
        self.assertEqual(site.counts("failed"), [2])

    def streams_are_closed(self, site: Site) -> None:
        clients = site.wait(20, "Accept: text/event-stream\r\n")
        time.sleep(LONG_WAIT)
        site.leave(clients)
        self.assertEqual(site.counts("failed", "hung"), [0, 0])

    def test_a_client_that_gives_up_has_failed_unless_that_is_usual(self) -> None:
        scenes = [(self.all_hang, {"resilience": {"retry": {}}}), (self.all_hang, {}), (self.most_hang, {}),
                  (self.polls_are_cancelled_beside_pages, {}), (self.little_but_long_polls, {}), (self.streams_are_closed, {}),
                  (self.only_files_and_refusals_are_answered, {}), (self.slow_files_are_cancelled_beside_quick_ones, {}),
                  (self.callers_are_impatient, {})]
        self.side_by_side(scenes)


class HomeChecks(Scenes):
    """Reading the report stands in for the operator's poll, which starts the checks."""

    def await_checks(self, site: Site, count: int) -> None:
        wait_for(f"{count} checks", lambda: site.home()["checks"] == count)

    def every_page_hangs_and_one_visitor_stays(self, site: Site) -> None:
        get(site.web, "/stall-home")
        site.wait(1, "X-Forwarded-Proto: https\r\n")
        self.await_checks(site, 2)
        self.assertGreater(site.home()["waiterAt"], 0)
        self.assertEqual(site.home()["servedAt"], 0)
        for line in (b"host: shop\r\n", b"x-forwarded-proto: https\r\n"):
            self.assertIn(line, get(site.web, "/home")[1])
        self.assertEqual(site.counts("answered", "failed", "hung"), [0, 0, 0], "a check counts neither way")
        site.poll_for(2)
        self.assertEqual(site.waiting(), 3, "the first check still waits, because the page may only be slow")

    def the_home_page_redirects_to_one_that_hangs(self, site: Site) -> None:
        get(site.web, "/home-to?https://shop/en/stall")
        site.wait(1)
        wait_for("two checks at the target", lambda: site.home()["waiterAt"] > 0 and site.waiting() == 3)
        self.assertEqual(site.home()["checks"], 2)
        self.assertIn(b'"inFlight":1,', get(site.proxy.admin, "/load")[1], "the autoscaler counts only the visitor")

    def the_home_page_redirects_for_ever(self, site: Site) -> None:
        get(site.web, "/home-to?/")
        site.wait(1)
        wait_for("the end of the checks", lambda: site.home()["waiterAt"] == 0)
        self.assertEqual([site.home()["servedAt"], *site.counts("probes")], [0, 4])

    def the_first_visitor_is_refused_while_another_waits(self, site: Site) -> None:
        get(site.web, "/stall-home")
        first = site.proxy.connect(1)[0]
        send([first], "/late-404")
        wait_for("the first visitor", lambda: site.home()["waiterAt"] > 0)
        site.wait(1)
        self.assertEqual(int(status_at(first)), 404)
        self.await_checks(site, 1)

    def hung_requests_fill_the_bulkhead(self, site: Site) -> None:
        site.wait(1)
        self.await_checks(site, 2)
        self.assertEqual([get(site.web, "/home")[1], site.home()["servedAt"]], [b"", 0])

    def the_hang_ends_without_a_visitor(self, site: Site) -> None:
        get(site.web, "/stall-home")
        site.status_for("browser", "/stall")
        self.await_checks(site, 1)
        wait_for("the check's timeout", lambda: site.counts("probes") == [1])
        self.assertGreater(site.home()["waiterAt"], 0, "the static response is no answer")
        self.assertEqual(site.counts("static"), [1], "only the visitor's")
        get(site.web, "/release")
        wait_for("a served check", lambda: site.home()["servedAt"] > 0)
        self.assertEqual(site.home()["waiterAt"], 0)

    def an_export_is_slow(self, site: Site) -> None:
        site.wait(1)
        wait_for("a served check", lambda: site.home()["servedAt"] > 0)
        site.poll_for(22)
        self.assertEqual([site.home()["waiterAt"], site.home()["checks"]], [0, 1])

    def nobody_waits_for_a_page(self, site: Site) -> None:
        site.visit("/status/404", 404)
        site.visit("/status/500", 500)
        site.wait(1, "Accept: text/event-stream\r\n")
        site.wait(1, path="/stall.png")
        site.poll_for(12)
        self.assertEqual(get(site.web, "/home")[1], b"")

    def others_are_answered(self, site: Site) -> None:
        site.wait(1)
        site.visit("/page")
        site.poll_for(12)
        self.assertEqual(get(site.web, "/home")[1], b"")

    def test_the_home_page_tells_a_hang_from_a_slow_request(self) -> None:
        patient = {"resilience": {"timeoutSeconds": 600}}
        static = {"resilience": {"timeoutSeconds": 1, "degradation": {"staticResponse": {"statusCode": 200, "body": "busy"}}}}
        scaled = {**patient, "web": {"autoscaling": {"minReplicas": 2, "maxReplicas": 9, "targetConcurrentRequests": 2}}}
        narrow = {"resilience": {"timeoutSeconds": 600, "bulkhead": {"maxConcurrentRequests": 2, "maxWaitMilliseconds": 500}}}
        self.side_by_side([(self.the_home_page_redirects_to_one_that_hangs, scaled), (self.the_home_page_redirects_for_ever, patient),
                           (self.the_first_visitor_is_refused_while_another_waits, patient), (self.hung_requests_fill_the_bulkhead, narrow),
                           (self.every_page_hangs_and_one_visitor_stays, patient), (self.the_hang_ends_without_a_visitor, static),
                           (self.every_page_hangs_and_one_visitor_stays, {"resilience": {"timeoutSeconds": 600, "retry": {}}}),
                           (self.an_export_is_slow, patient), (self.nobody_waits_for_a_page, {}), (self.others_are_answered, {})])


def haproxy_series() -> list[int]:
    return [int(part) for part in subprocess.check_output([HAPROXY, "-v"], text=True).split()[2].split(".")[:2]]


if not Path(HAPROXY).exists() or ("Leaving" in sys.argv and haproxy_series() < [3, 3]):
    print("skipped: it needs haproxy (tests/setup/install test), and for Leaving 3.3 or later")
    sys.exit(77)
unittest.main()
