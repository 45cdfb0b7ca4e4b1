"""monitoring.py panels|alerts NAMESPACE PLUGIN: checks the monitoring of the application `shop`, which has every tier."""
import contextlib
import json
import subprocess
import sys
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from typing import Any

import prometheus

MODE, NAMESPACE, PLUGIN = sys.argv[1:]
# These two wait less than a real switchover takes when time runs faster. on_call.py tests them in real time.
FIRING = f'ALERTS{{alertstate="firing", namespace="{NAMESPACE}", alertname!~"ScalableApp(NotReady|Down)"}}'


def addresses(tier: str) -> list[str]:
    pods = prometheus.kubectl("get", "pods", "-n", NAMESPACE, "-l", f"scalableapp.dev/tier={tier}")["items"]
    return [pod["status"]["podIP"] for pod in pods if "deletionTimestamp" not in pod["metadata"]]


def plugin(verb: str, *arguments: str) -> str:
    return subprocess.check_output([PLUGIN, "-n", NAMESPACE, verb, "shop", *arguments], text=True, stdin=subprocess.DEVNULL)


def until_none(seconds: int, what: str, left: Callable[[], Any]) -> None:
    deadline = time.monotonic() + seconds
    while found := left():
        assert time.monotonic() < deadline, f"{what} after {seconds} s: {found}"
        time.sleep(2)


@contextlib.contextmanager
def customers(edge: str) -> Iterator[None]:
    done = threading.Event()

    def browse() -> None:
        while not done.wait(0.15):
            for path, form in (("/visit", None), ("/products", None), ("/static/version", None), ("/orders", b"product=3")):
                with contextlib.suppress(OSError):
                    urllib.request.urlopen(edge + path, form, timeout=5).close()

    thread = threading.Thread(target=browse)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()


def check_panels(server: prometheus.Prometheus) -> None:
    dashboard = json.loads(prometheus.rendered("ConfigMap", "scalableapp-dashboard")["data"]["scalableapp-application.json"])
    queries = [target["expr"].replace("$namespace", NAMESPACE).replace("$app", "shop").replace("$__rate_interval", "1m")
               for panel in dashboard["panels"] for target in panel.get("targets", [])
               if panel["title"] != "Last backup"]  # this application takes none
    queries += [f"{metric} > 0" for metric in ("shop_orders_total", "shop_revenue_cents_total", "shop_active_users")]
    assert len(queries) > 20
    until_none(150, "queries without data",
               lambda: [query for query in queries if not any(one["value"][1] != "NaN" for one in server.query(query))])
    until_none(60, "targets that are down", lambda: server.query('{__name__=~"up|pg_up|pgbouncer_up|redis_up", name="shop"} == 0'))


def check_exporters_connect_nowhere_else() -> None:
    for tier, path in (("database", "/probe?target=127.0.0.1:5432"), ("cache", "/scrape?target=127.0.0.1:6379")):
        try:
            urllib.request.urlopen(f"http://{addresses(tier)[0]}:9187{path}", timeout=30).close()
            raise AssertionError(f"the exporter of the {tier} answers {path}")
        except urllib.error.HTTPError as error:
            assert error.code == 404


def check_request_id(edge: str) -> None:
    with urllib.request.urlopen(edge + "/orders", b"product=1", timeout=30) as answer:
        request = answer.headers["X-Request-Id"]

    def tiers_without_a_line() -> set[str]:
        lines = [json.loads(line) for line in plugin("logs", "--request", request, "-o", "json").splitlines()]
        assert all(json.loads(line["line"])["requestId"] == request for line in lines), lines
        return {"cdn", "loadBalancer", "web", "workers"} - {line["tier"] for line in lines}

    until_none(90, "tiers that logged nothing", tiers_without_a_line)
    print(plugin("logs", "--request", request))


def check_rollout_is_silent(server: prometheus.Prometheus) -> None:
    plugin("restart")
    plugin("switchover")
    subprocess.run(["kubectl", "wait", "-n", NAMESPACE, "scalableapp/shop", "--for=condition=Ready", "--timeout=180s"], check=True)
    server.discover()
    # The local cluster's volumes share the machine's disk, however full that is.
    assert not server.query(f'max_over_time({FIRING[:-1]}, alertname!="ScalableAppVolumeAlmostFull"}}[1h])')


@contextlib.contextmanager
def replay_stopped(standby: str) -> Iterator[None]:
    """By a signal, because Patroni undoes pg_wal_replay_pause()."""
    def send(signal: str) -> None:
        script = f"kill -{signal} $(psql -U postgres -Atc \"select pid from pg_stat_activity where backend_type = 'startup'\")"
        subprocess.run(["kubectl", "exec", "-n", NAMESPACE, standby, "-c", "postgres", "--", "sh", "-c", script], check=True)

    send("STOP")
    try:
        yield
    finally:
        send("CONT")


def plant_faults(server: prometheus.Prometheus) -> None:
    subprocess.run(["kubectl", "patch", "-n", NAMESPACE, "scalableapp/shop", "--type=json", "-p",
                    '[{"op": "replace", "path": "/spec/workers/0/replicas", "value": 0}]'], check=True)
    for address in addresses("web"):
        urllib.request.urlopen(f"http://{address}:8080/trouble?errors=30", b"", timeout=30).close()
    expected = {"ScalableAppErrorRateHigh", "ScalableAppReplicationLagHigh", "ScalableAppBacklogGrowing"}
    with replay_stopped(server.query('patroni_replica{name="shop"} == 1')[0]["metric"]["pod"]):
        until_none(240, "alerts that do not fire",
                   lambda: expected - {one["metric"]["alertname"] for one in server.query(f"max_over_time({FIRING}[1h])")})


def main() -> None:
    assert MODE in ("panels", "alerts")
    edge = f"http://{addresses('cdn')[0]}:8080"
    with prometheus.running(NAMESPACE) as server, customers(edge):
        check_panels(server)
        if MODE == "panels":
            check_exporters_connect_nowhere_else()
            check_request_id(edge)
        else:
            check_rollout_is_silent(server)
            time.sleep(3 * 30 / prometheus.SPEED)  # for Prometheus to scrape the members in their new roles
            plant_faults(server)


if __name__ == "__main__":
    main()
