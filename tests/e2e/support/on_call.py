"""on_call.py PLUGIN: a real Prometheus with the chart's rules beside five shops, in real time. It prints how long each page took."""
import contextlib
import json
import os
import re
import socket
import subprocess
import sys
import threading
import time
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator
from typing import Any

import prometheus

PLUGIN, NAMESPACE = os.path.abspath(sys.argv[1]), "e2e-on-call"
WEB = {"image": os.environ.get("SHOP_IMAGE", "shop:1"), "replicas": 1, "drainSeconds": 2,
       "env": [{"name": "ALLOW_TROUBLE", "value": "true"}], "resources": {"requests": {"cpu": "50m", "memory": "32Mi"}}}
BALANCED = {"loadBalancer": {"algorithm": "RoundRobin"}}
SPECS = {
    # A canary does not test `ports`, which is a warning.
    "shop": {"web": {**WEB, "canary": {"seconds": 120, "percent": 50}, "ports": [{"name": "other", "port": 9090}]},
             "monitoring": {"availabilityTarget": "99.9"},
             "database": {"replicas": 1, "storage": {"sizeGiB": 1},
                          "parameters": [{"name": "log_min_duration_statement", "value": "250ms"}]}},
    "quiet": {"web": WEB, **BALANCED, "jobs": [{"name": "failing", "schedule": "* * * * *", "args": ["--no-such-flag"], "retries": 0}]},
    "hanging": {"web": WEB, **BALANCED},
    # Its one visitor stays, so no request ends.
    "patient": {"web": WEB, **BALANCED, "resilience": {"timeoutSeconds": 600}},
    "slow": {"web": WEB, **BALANCED,
             "resilience": {"timeoutSeconds": 3, "degradation": {"staticResponse": {"statusCode": 200, "body": "busy"}}}}}
SECONDS_BETWEEN_VISITS = {"shop": 0.1, "quiet": 5, "slow": 0.5, "hanging": 20}


def kube(*words: str, text: str | None = None) -> None:
    subprocess.run(["kubectl", "-n", NAMESPACE, *words], input=text, text=True, check=True)


def plugin(*words: str) -> str:
    """`status` exits with 1 while the application is not ready."""
    done = subprocess.run([PLUGIN, "-n", NAMESPACE, *words], text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)
    print("$ kubectl scalableapp", *words, "\n" + done.stdout, flush=True)
    assert done.returncode == 0 or words[0] == "status"
    return done.stdout


def wait_for(what: str, seconds: int, holds: Callable[[], Any]) -> None:
    deadline = time.monotonic() + seconds
    while not holds():
        assert time.monotonic() < deadline, f"not within {seconds} s: {what}"
        time.sleep(2)


def address_of(app: str, tier: str) -> str:
    pods = prometheus.kubectl("get", "pods", "-n", NAMESPACE, "-l", f"scalableapp.dev/app={app},scalableapp.dev/tier={tier}")["items"]
    return f"http://{pods[0]['status']['podIP']}:8080"


def trouble(app: str, query: str) -> None:
    urllib.request.urlopen(f"{address_of(app, 'web')}/trouble?{query}", b"", timeout=30).close()


@contextlib.contextmanager
def visitors(app: str) -> Iterator[None]:
    done, address = threading.Event(), address_of(app, "loadBalancer")

    def visit() -> None:
        while not done.wait(SECONDS_BETWEEN_VISITS[app]):
            with contextlib.suppress(OSError):
                urllib.request.urlopen(address, timeout=12).close()

    thread = threading.Thread(target=visit)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()


def visitor_who_stays(app: str) -> socket.socket:
    address = urllib.parse.urlsplit(address_of(app, "loadBalancer"))
    client = socket.create_connection((address.hostname, 8080), timeout=30)
    client.sendall(b"GET / HTTP/1.1\r\nHost: shop\r\nAccept: text/html\r\n\r\n")
    return client


class OnCall:
    def __init__(self, server: prometheus.Prometheus) -> None:
        self._server = server

    def alerts(self, labels: str, within: str = "") -> set[str]:
        # The local cluster's volumes share the machine's disk, however full that is.
        selector = f'ALERTS{{namespace="{NAMESPACE}", alertname!="ScalableAppVolumeAlmostFull", {labels}}}'
        return {f"{one['metric']['name']} {one['metric']['alertname'].removeprefix('ScalableApp')}"
                for one in self._server.query(f"max_over_time({selector}[{within}])" if within else selector)}

    def await_pending(self, *alerts: str) -> None:
        wait_for(str(alerts), 150, lambda: set(alerts) <= self.alerts('alertstate="pending"'))

    def harmless_changes(self) -> None:
        trouble("slow", "delay=1500")
        plugin("switchover", "shop")
        kube("wait", "scalableapp/shop", "--for=condition=Ready", "--timeout=120s")
        kube("patch", "scalableapp/shop", "--type=merge", "-p", '{"spec": {"env": [{"name": "ERROR_PERCENT", "value": "100"}]}}')
        kube("wait", "scalableapp/shop", "--for=jsonpath={.status.canary.step}=Withdrawn", "--timeout=180s")
        withdrawn = time.monotonic()
        wait_for("the warning", 150, lambda: "shop ReleaseWithdrawn" in self.alerts('alertstate="firing"'))
        print(f"a withdrawn release warns after {time.monotonic() - withdrawn:.0f} s", flush=True)
        self.await_pending("slow Slow", "quiet JobFailing", "shop Warning")
        wait_for("no critical alert is pending", 150, lambda: not self.alerts('severity="critical"'))
        assert (fired := self.alerts('alertstate="firing"', "1h")) == {"shop ReleaseWithdrawn"}, fired
        # A kubelet measures volumes every one to two minutes, and is scraped once a minute.
        wait_for("no metric is missing", 210, lambda: not self._server.query(f'scalableapp:missing_metrics{{namespace="{NAMESPACE}"}}'))
        assert "does not test `web.ports`" in plugin("status", "shop")
        assert "failing" in plugin("status", "quiet")
        plugin("advise", "slow")

    def outages(self) -> None:
        trouble("quiet", "errors=100")
        trouble("slow", "delay=5000")
        trouble("hanging", "delay=60000")
        trouble("patient", "delay=600000")
        kube("create", "quota", "no-pods", "--hard=pods=0")
        began = time.monotonic()
        visitor = visitor_who_stays("patient")
        kube("delete", "pods", "-l", "scalableapp.dev/tier=database", "--grace-period=1", "--wait=false")
        waiting = {f"{app} Down" for app in SPECS}

        def all_have_paged() -> bool:
            for alert in waiting & self.alerts('alertstate="firing", severity="critical"'):
                print(f"{alert} pages after {time.monotonic() - began:.0f} s", flush=True)
                waiting.remove(alert)
            return not waiting

        with visitor:
            wait_for("five pages", 180, all_have_paged)
        assert (paged := self.alerts('alertstate="firing", severity="critical"', "1h")) == {f"{app} Down" for app in SPECS}, paged
        assert re.search("DatabaseReady +False", plugin("status", "shop"))
        plugin("status", "slow")
        assert "no web pod has answered" in plugin("status", "hanging")


def check_database_log() -> None:
    shown = plugin("psql", "shop", "--", "-XAt", "-c", "select pg_sleep(0.3) /* request='5f0c2a9e' */",
                   "-c", "show log_parameter_max_length")
    assert shown.split() == ["0"], shown
    assert "db=app user=" in plugin("logs", "shop", "--request", "5f0c2a9e")


def main() -> None:
    kube("create", "namespace", NAMESPACE)
    with contextlib.ExitStack() as at_end:
        at_end.callback(kube, "delete", "namespace", NAMESPACE, "--wait=false")
        for name, spec in SPECS.items():
            kube("apply", "-f", "-", text=json.dumps({"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp",
                                                      "metadata": {"name": name}, "spec": spec}))
        kube("wait", "scalableapps", "--all", "--for=condition=Ready", "--timeout=300s")
        server = at_end.enter_context(prometheus.running(NAMESPACE, speed=1))
        at_end.callback(lambda: print("alerts:", *sorted(OnCall(server).alerts('alertstate=~".+"', "1h")), sep="\n  "))
        for name in SECONDS_BETWEEN_VISITS:
            at_end.enter_context(visitors(name))
        check_database_log()
        OnCall(server).harmless_changes()
        OnCall(server).outages()


if __name__ == "__main__":
    if not os.environ.get("CLUSTER"):
        print("skipped: needs the local cluster, in whose network Prometheus runs")
        sys.exit(77)
    if "ON_CALL_INSIDE" not in os.environ:
        os.execvpe(os.environ["CLUSTER"], [os.environ["CLUSTER"], "exec", "--", sys.executable, "-B", *sys.argv],
                   {**os.environ, "ON_CALL_INSIDE": "1"})
    main()
