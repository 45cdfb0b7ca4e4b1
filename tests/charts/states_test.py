"""states_test.py OPERATOR API_SERVER [TEST...]: which alerts fire for the metrics that the real operator has in each state.

A test takes an application through its states. Each scrape is held for some minutes, and promtool runs the chart's rules on them."""
import functools
import glob
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Callable
from typing import Any

import yaml
from operator_scene import Application, Operator, Patroni, until

CHART = pathlib.Path(__file__).parents[2] / "charts" / "scalableapp"
CACHE = os.environ.get("SCALABLEAPP_CACHE") or os.environ.get("XDG_CACHE_HOME", os.path.expanduser("~/.cache")) + "/scalableapp"
HELM = shutil.which("helm") or next(iter(glob.glob(CACHE + "/bin-*/helm")), "")
# No proxy, server or kubelet is scraped here.
UNSCRAPED = "LoadBalancerMetrics,ResponseCounts,VolumeMetrics,CPUMetrics"
BALANCED = {"loadBalancer": {"algorithm": "RoundRobin"}}
DOWN = "critical Down"


@functools.cache
def rules(ignored: str) -> str:
    text = subprocess.check_output([HELM, "template", "scalableapp", str(CHART), "--show-only", "templates/alerts.yaml", "--set",
                                    f"crds.install=false,alerts.enabled=true,alerts.ignore={{{ignored}}}"], stderr=subprocess.DEVNULL)
    return json.dumps(yaml.safe_load(text)["spec"])


class States(unittest.TestCase):
    def setUp(self) -> None:
        self.operator = self.enterContext(Operator(*PROGRAMS))
        self.patroni = self.enterContext(Patroni("shop-pg-0"))
        self.scrapes: list[dict[str, str]] = []  # one for each 30 s

    def create(self, **spec: Any) -> None:
        self.app = Application(self.operator, "shop", spec, str(self.patroni.server_address[0]))

    def start(self, **spec: Any) -> None:
        self.create(**spec)
        self.hold(3, "Ready", "True")

    def hold_when(self, minutes: float, reached: Callable[[Any], Any]) -> None:
        """The operator measures a status before it writes it."""
        until(lambda: json.dumps(self.app.status()), lambda: self.app.run_pods() or reached(self.app.status()))
        scrape = until(lambda: "the metrics", lambda: "scalableapp_in_service" in str(found := self.operator.scrape("shop")) and found)
        self.scrapes += [scrape] * int(2 * minutes)

    def hold(self, minutes: float, condition: str, status_or_reason: str) -> None:
        self.hold_when(minutes, lambda status: any(one["type"] == condition and status_or_reason in (one["status"], one["reason"])
                                                   for one in status["conditions"]))

    def hold_with_pods(self, minutes: float, tier: str, ready: int) -> None:
        self.app.ready[tier] = ready
        self.hold_when(minutes, lambda status: status[tier]["ready"] == ready)

    def fired(self, ignored: str = UNSCRAPED) -> dict[str, float]:
        """The minute at which each alert first fires, by its severity, name, and reason or type."""
        series = []
        for name in sorted({name for scrape in self.scrapes for name in scrape}):
            values = [scrape.get(name, "stale" if name in before else "_") for before, scrape in zip([{}, *self.scrapes], self.scrapes)]
            series.append({"series": name, "values": " ".join(values)})
        end = f"{30 * (len(self.scrapes) - 1)}s"
        # It expects nothing, so that promtool prints what it finds.
        query = {"expr": f'min_over_time(timestamp(ALERTS{{alertstate="firing"}})[{end}:30s])', "eval_time": end, "exp_samples": []}
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "rules").write_text(rules(ignored))
        (folder / "test").write_text(json.dumps({"rule_files": ["rules"], "evaluation_interval": "30s", "tests": [
            {"interval": "30s", "input_series": series, "promql_expr_test": [query]}]}))
        done = subprocess.run(["promtool", "test", "rules", str(folder / "test")], text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT)
        out = {}
        for text, seconds in re.findall(r"\{(alertname=.*?)\} ([\d.E+]+)", done.stdout):
            labels = dict(re.findall(r'(\w+)="(.*?)"', text))
            words = [labels["severity"], labels["alertname"].removeprefix("ScalableApp"), labels.get("reason", labels.get("type", ""))]
            out[" ".join(words).strip()] = float(seconds) / 60
        self.assertTrue(out or done.returncode == 0, done.stdout)
        return out

    def hold_without_pods(self, minutes: float, tier: str) -> None:
        """For an operator that writes no status."""
        self.app.ready[tier] = 0
        self.app.run_pods()
        series = f'scalableapp_ready_pods{{name="shop",namespace="default",tier="{tier}",instance="1"}}'
        until(lambda: series, lambda: self.operator.scrape("shop")[series] == "0")
        self.hold_when(minutes, lambda _: True)

    def assert_pages(self, outage: Callable[[], None], *others: str) -> None:
        """Within 90 s of the first scrape, which leaves as much again for the probes, that scrape and the next evaluation."""
        began = len(self.scrapes) / 2
        outage()
        fired = self.fired()
        self.assertEqual(set(fired), {DOWN, *others})
        self.assertEqual(fired[DOWN] - began, 1.5)

    def test_no_web_pod_pages_once_and_a_missing_one_does_not(self) -> None:
        self.start()
        self.hold_with_pods(5, "web", 2)
        self.assert_pages(lambda: self.hold_with_pods(70, "web", 0))

    def test_a_proxy_or_a_server_without_pods_pages(self) -> None:
        self.create(**BALANCED, cdn={"paths": [{"match": "/*", "ttlSeconds": 60}]}, database={"replicas": 0, "pooler": {}},
                    cache={"highlyAvailable": False})
        self.hold_when(3, lambda status: "startingTiers" not in status and status["cdn"])
        healthy = self.scrapes[:]
        for tier in ("loadBalancer", "cdn", "pooler", "cache"):
            with self.subTest(tier):
                self.scrapes = healthy[:]
                self.assert_pages(lambda: self.hold_with_pods(5, tier, 0))
                self.hold_with_pods(0, tier, 1)

    def test_a_failover_does_not_page_and_a_database_without_writes_does(self) -> None:
        self.start(database={"replicas": 0})
        self.patroni.leads = False
        self.hold(1.5, "DatabaseReady", "False")
        self.patroni.leads = True
        self.hold(3, "DatabaseReady", "True")
        self.patroni.login = "ReadOnly"
        self.assert_pages(lambda: self.hold(15, "DatabaseReady", "ReadOnly"))

    def test_a_first_start_that_never_ends_warns(self) -> None:
        self.patroni.leads = False
        self.create(database={"replicas": 0})
        self.hold_with_pods(5, "web", 0)
        self.hold_with_pods(70, "web", 3)
        self.assertEqual(self.fired(), {"warning NotReady": 10})

    def test_a_new_tier_that_does_not_start_hides_no_outage(self) -> None:
        self.start()
        self.app.ready["loadBalancer"] = 0
        self.app.edit(**BALANCED)
        self.hold(5, "LoadBalancerReady", "False")
        self.assert_pages(lambda: self.hold_with_pods(5, "web", 0))

    def test_a_session_store_pages_only_after_it_has_served(self) -> None:
        def hold_with_sessions(minutes: float, ready: int) -> None:
            self.app.ready["shop-sessions"] = ready
            self.hold_when(minutes, lambda status: [one["ready"] for one in status["sets"]] == [1, ready])

        self.create(cache={"purpose": "Cache", "highlyAvailable": False})
        self.hold_when(3, lambda status: "startingTiers" not in status and status["sets"])
        self.app.edit(cache={"purpose": "CacheAndSession"})
        hold_with_sessions(3, 0)
        self.operator.restart()
        hold_with_sessions(3, 0)
        hold_with_sessions(1, 1)
        self.assert_pages(lambda: hold_with_sessions(3, 0))

    def test_an_outage_during_a_rollout_pages(self) -> None:
        self.start()
        self.app.ready["web"] = 2
        self.app.edit(web={"image": "shop:2"})
        self.hold_when(5, lambda status: status["web"]["targetImage"])
        self.assert_pages(lambda: self.hold_with_pods(5, "web", 0))

    def test_a_change_of_the_leader_neither_delays_a_page_nor_ends_it(self) -> None:
        def outage() -> None:
            self.hold_with_pods(0.5, "web", 0)
            self.scrapes += [{}] * 4
            self.operator.restart()
            self.hold_with_pods(5, "web", 0)
            self.assertIn('scalableapp_tier_down{name="shop",namespace="default",tier="web",instance="2"}',
                          [name for name, value in self.scrapes[-1].items() if value == "1"])

        self.start()
        self.assert_pages(outage)

    def test_an_application_that_is_deleted_does_not_page(self) -> None:
        self.start()
        self.hold_with_pods(0.5, "web", 0)
        self.operator.api("scalableapps/shop", "DELETE")
        self.scrapes += [until(lambda: "no series", lambda: "shop" not in str(found := self.operator.scrape("shop")) and found)] * 40
        self.assertEqual(self.fired(), {})

    def test_zero_replicas_and_the_start_after_them_are_silent(self) -> None:
        self.start(**BALANCED)
        self.app.edit(web={"replicas": 0})
        self.hold_when(70, lambda status: status["web"]["replicas"] == 0)
        self.app.ready["web"] = 0
        self.app.edit(web={"replicas": 2})
        self.hold_when(5, lambda status: status["web"]["replicas"] == 2)
        self.hold_with_pods(3, "web", 2)
        self.assertEqual(self.fired(), {})

    def test_maintenance_does_not_page_until_it_ends(self) -> None:
        self.start(**BALANCED)
        self.app.edit(maintenance={"enabled": True})
        self.hold_with_pods(8, "web", 0)
        self.app.edit(maintenance={"enabled": False})
        self.assert_pages(lambda: self.hold_with_pods(5, "web", 0))

    def test_a_pause_pages_only_for_pods_that_fail(self) -> None:
        self.start()
        self.app.edit(management="Observe")
        self.hold(3, "Paused", "True")
        self.operator.api("deployments/shop-web", "PATCH", {"spec": {"replicas": 0}})
        self.hold_when(4, lambda status: status["web"]["replicas"] == 0)
        self.operator.api("deployments/shop-web", "PATCH", {"spec": {"replicas": 3}})
        self.hold_with_pods(3, "web", 3)
        self.assert_pages(lambda: self.hold_with_pods(5, "web", 0))

    def test_a_withdrawn_release_warns_once_and_a_later_outage_pages(self) -> None:
        self.start(web={"canary": {}})
        self.app.crashing = "canary"
        self.app.edit(web={"image": "shop:2"})
        self.hold_when(70, lambda status: status["canary"]["step"] == "Withdrawn")
        self.assert_pages(lambda: self.hold_with_pods(5, "web", 0), "warning ReleaseWithdrawn")

    def test_a_failed_migration_warns_once_and_a_later_outage_pages(self) -> None:
        def migrate(how: str) -> None:
            until(lambda: "a migration", lambda: self.app.end_job(self.app.status()["migration"]["job"], how) or True)

        self.create(migration={"args": ["migrate"]})
        migrate("Complete")
        self.hold(3, "Ready", "True")
        self.app.edit(web={"image": "shop:2"})
        migrate("Failed")
        self.hold(70, "Stalled", "MigrationFailed")
        self.assert_pages(lambda: self.hold_with_pods(5, "web", 0), "warning Stalled")

    def test_an_invalid_spec_warns_once_and_a_later_outage_pages(self) -> None:
        self.start(database={"replicas": 0})
        self.app.edit(web={"port": 0})
        self.hold(5, "Stalled", "InvalidSpec")
        refused = self.scrapes[:]
        for tier in ("web", "database"):
            with self.subTest(tier):
                self.scrapes, self.app.ready = refused[:], {}
                self.assert_pages(lambda: self.hold_without_pods(5, tier), "warning Stalled")

    def test_an_outage_pages_while_the_api_server_turns_a_write_away(self) -> None:
        self.start()
        self.operator.throttle("/services/")
        self.operator.api(f"services/{self.app.children('services')[0]['metadata']['name']}", "DELETE")
        self.assert_pages(lambda: self.hold_without_pods(5, "web"))

    def test_a_failed_job_warns(self) -> None:
        self.start(jobs=[{"name": "invoices", "schedule": "0 2 * * *", "args": ["invoices"]}])
        schedule = self.app.children("cronjobs")[0]
        self.app.add_child(schedule, "batch/v1", "Job", "shop-job-invoices-1", **schedule["spec"]["jobTemplate"])
        self.app.end_job("shop-job-invoices-1", "Failed")
        self.hold(70, "JobsSucceeded", "False")
        self.assertEqual(self.fired(), {"warning JobFailing": 3 + 15})

    def test_a_warning_fires_after_an_hour_despite_a_restart_unless_it_is_ignored(self) -> None:
        self.create(bucket={"publicEndpoint": True})
        self.app.ready["bucket"] = 0
        self.hold_when(30, lambda status: "BucketNotServed" in str(status["warnings"]))
        self.scrapes += [{}] * 2
        self.operator.restart()
        self.hold_when(40, lambda status: status["warnings"])
        self.assertEqual(self.fired()["warning Warning BucketNotServed"], 60)
        self.assertNotIn("warning Warning BucketNotServed", self.fired("BucketNotServed"))

    def test_a_load_balancer_that_is_not_scraped_warns_once(self) -> None:
        self.start(**BALANCED)
        self.hold(20, "Ready", "True")
        self.assertEqual(self.fired("None"), {"warning MetricsMissing": 15})


if __name__ == "__main__":
    PROGRAMS = sys.argv[1:3]
    if not HELM or not shutil.which("promtool"):
        print("skipped: helm or promtool is missing (tests/cluster/cluster build, tests/setup/install test)")
        sys.exit(77)
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
