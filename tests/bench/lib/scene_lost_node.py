"""100 applications each have one of three web pods on a node that is lost: when do those pods leave their Services?"""
import os
import re
import socket
import threading
import time
from typing import Any

from apps import Apps, Progress, app
from bench import Bench
from host import TREE
from kube import Watch
from say import Failed, step
from simulated_nodes import NODES, node_name

COUNT = 100
MOST_SPREAD_SECONDS = 5
# Kubernetes itself has acted by then.
PATIENCE_SECONDS = 50
WEB_PORT = 8080


def memory_limit() -> int:
    """The operator's in the chart, in MiB."""
    with open(os.path.join(TREE, "charts/scalableapp/values.yaml"), encoding="utf-8") as values:
        limit = re.search(r"^  limits: .*memory: (\d+)Mi", values.read(), re.MULTILINE)
    if limit is None:
        raise Failed("the chart's values.yaml has no memory limit for the operator")
    return int(limit[1])


def accept_connections(server: socket.socket) -> None:
    while True:
        server.accept()[0].close()


def run(bench: Bench) -> None:
    threading.Thread(target=accept_connections, args=[socket.create_server(("", WEB_PORT), backlog=1024)], daemon=True).start()
    # One namespace is the worse case, because it does not get every worker. None of the applications has an autoscaler.
    apps = Apps(bench.api, "bench-lost-node", COUNT, NODES, make=lambda index, pods: app(10 * index, pods))
    left: dict[str, float] = {}
    healthy_left: set[str] = set()
    all_left = threading.Event()

    def note(_: str, pod: dict[str, Any]) -> None:
        if any(one["type"] == "Ready" and one["status"] == "False" for one in pod["status"]["conditions"]):
            if pod["spec"]["nodeName"] != node_name(0):
                healthy_left.add(pod["metadata"]["name"])
                return
            left.setdefault(pod["metadata"]["name"], time.monotonic())
            if len(left) == COUNT:
                all_left.set()

    with bench.running(flags=["--watch-node-leases"]) as operator:
        with step(f"lost-node: {COUNT} apps"), Progress(apps) as progress:
            apps.create()
            progress.wait_ready()
        with step("lost-node: the node is lost"), Watch(bench.api, f"/api/v1/namespaces/{apps.namespace}/pods", note):
            bench.nodes.lose(0)
            lost = time.monotonic()
            time.sleep(10)  # its next renewal is not due yet
            cpu = operator.cpu()
            if not all_left.wait(PATIENCE_SECONDS - 10):
                raise Failed(f"only {len(left)} of {COUNT} pods left their Services; the log is {operator.log}")
            cpu = operator.cpu() - cpu
        if healthy_left:
            raise Failed(f"{len(healthy_left)} pods of the other nodes left their Services; the log is {operator.log}")
        scene, first, last = f"a lost node under {COUNT} apps", min(left.values()), max(left.values())
        bench.add(scene, "until the first pod leaves its Service", "s", first - lost)
        bench.add(scene, "from the first to the last", "s", last - first, MOST_SPREAD_SECONDS)
        bench.add(scene, "CPU time until the last", "s", cpu)
        bench.add(scene, "memory, peak", "MiB", operator.peak(), memory_limit())
