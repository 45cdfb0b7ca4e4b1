"""Debian's Prometheus, configured from the chart's monitors and rules as the Prometheus operator would configure it.

Debian's build cannot discover pods, so their labels are written to files. By default, time runs SPEED times as fast: scrape
intervals and the durations in rules and queries are divided by it."""
import base64
import contextlib
import json
import pathlib
import re
import socket
import subprocess
import tempfile
import time
import urllib.parse
import urllib.request
from collections.abc import Iterator
from typing import Any

import yaml

SPEED = 15
CHART = pathlib.Path(__file__).parents[3] / "charts" / "scalableapp"
SYSTEM = "scalableapp-system"


def kubectl(*arguments: str) -> Any:
    return json.loads(subprocess.check_output(["kubectl", *arguments, "-o", "json"]))


def rendered(kind: str, name: str) -> Any:
    values = "podMonitor.enabled=true,serviceMonitor.enabled=true,alerts.enabled=true,dashboard.enabled=true"
    text = subprocess.check_output(["helm", "template", "scalableapp", str(CHART), "--set", values, "--set", "crds.install=false",
                                    "--set", "networkPolicy.from[0].ipBlock.cidr=127.0.0.1/32"])
    return next(each for each in yaml.safe_load_all(text) if each and each["kind"] == kind and each["metadata"]["name"].endswith(name))


def faster(text: str, speed: int) -> str:
    return re.sub(r"\b(\d+)([smh])\b", lambda found: f"{int(found[1]) * {'s': 1, 'm': 60, 'h': 3600}[found[2]] // speed}s", text)


def pod_targets(*selection: str) -> list[Any]:
    targets = []
    for pod in kubectl("get", "pods", *selection)["items"]:
        about = pod["metadata"]
        labels = {"__meta_kubernetes_pod_label_" + re.sub(r"\W", "_", name): value for name, value in about["labels"].items()}
        targets += [{"targets": [f"{pod['status']['podIP']}:{port['containerPort']}"],
                     "labels": {**labels, "namespace": about["namespace"], "pod": about["name"], "endpoint": port["name"]}}
                    for container in pod["spec"]["containers"] for port in container.get("ports", [])
                    if "podIP" in pod["status"] and "deletionTimestamp" not in about]
    return targets


def monitor_jobs(folder: pathlib.Path) -> Iterator[Any]:
    for number, endpoint in enumerate(rendered("PodMonitor", "applications")["spec"]["podMetricsEndpoints"]):
        rules = [{re.sub("[A-Z]", lambda capital: "_" + capital[0].lower(), key): value for key, value in rule.items()}
                 for rule in endpoint["relabelings"]]
        yield {"job_name": f"pods-{number}", "metrics_path": endpoint["path"], "params": endpoint.get("params", {}),
               "file_sd_configs": [{"files": [str(folder / "pods.json")]}],
               "relabel_configs": [{"source_labels": ["endpoint"], "regex": endpoint["port"], "action": "keep"}, *rules]}
    yield {"job_name": "operator", "honor_labels": rendered("ServiceMonitor", "operator")["spec"]["endpoints"][0]["honorLabels"],
           "static_configs": pod_targets("-n", SYSTEM, "-l", "app.kubernetes.io/component=operator")}


def kubelet_jobs(folder: pathlib.Path, speed: int) -> Iterator[Any]:
    """Through the API server, with the test's own credentials."""
    config = kubectl("config", "view", "--flatten", "--minify")
    given = {**config["clusters"][0]["cluster"], **config["users"][0]["user"]}
    tls = {"ca_file": "certificate-authority-data", "cert_file": "client-certificate-data", "key_file": "client-key-data"}
    for name, key in tls.items():
        (folder / name).write_bytes(base64.b64decode(given[key]))
    nodes = [node["metadata"]["name"] for node in kubectl("get", "nodes")["items"]]
    used = {"source_labels": ["__name__"], "regex": "container_(cpu|memory).*|kubelet_volume.*", "action": "keep"}
    for path in ("metrics", "metrics/cadvisor"):
        yield {"job_name": path, "scheme": "https", "tls_config": {name: str(folder / name) for name in tls},
               "scrape_interval": f"{max(8, 60 // speed)}s", "metric_relabel_configs": [used],
               "static_configs": [{"targets": [urllib.parse.urlsplit(given["server"]).netloc],
                                   "labels": {"__metrics_path__": f"/api/v1/nodes/{node}/proxy/{path}", "node": node}} for node in nodes]}


class Prometheus:
    def __init__(self, folder: pathlib.Path, namespace: str, port: int) -> None:
        self._folder, self._namespace, self._port = folder, namespace, port

    def discover(self) -> None:
        new = self._folder / "new"
        new.write_text(json.dumps(pod_targets("-n", self._namespace, "-l", "scalableapp.dev/app")))
        new.replace(self._folder / "pods.json")

    def query(self, expression: str) -> list[Any]:
        address = f"http://127.0.0.1:{self._port}/api/v1/query?" + urllib.parse.urlencode({"query": expression})
        with urllib.request.urlopen(address, timeout=30) as answer:
            return list(json.load(answer)["data"]["result"])


@contextlib.contextmanager
def running(namespace: str, speed: int = SPEED) -> Iterator[Prometheus]:
    with tempfile.TemporaryDirectory() as name, socket.socket() as free:
        folder = pathlib.Path(name)
        free.bind(("127.0.0.1", 0))
        port = free.getsockname()[1]
        free.close()
        server = Prometheus(folder, namespace, port)
        server.discover()
        (folder / "rules.json").write_text(faster(json.dumps(rendered("PrometheusRule", "applications")["spec"]), speed))
        (folder / "prometheus.json").write_text(json.dumps(
            {"global": {"scrape_interval": f"{30 // speed}s", "evaluation_interval": f"{30 // speed}s"}, "rule_files": ["rules.json"],
             "scrape_configs": [*monitor_jobs(folder), *kubelet_jobs(folder, speed)]}))
        with subprocess.Popen(["prometheus", f"--config.file={folder}/prometheus.json", f"--storage.tsdb.path={folder}/data",
                               f"--web.listen-address=127.0.0.1:{port}", "--log.level=warn"]) as process:
            try:
                while process.poll() is None:
                    with contextlib.suppress(OSError):
                        server.query("1")
                        break
                    time.sleep(0.2)
                yield server
            finally:
                process.terminate()
