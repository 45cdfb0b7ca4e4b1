"""The real operator on the API server in memory. This module does the part of Kubernetes' controllers and of Patroni."""
import contextlib
import http.server
import json
import os
import pathlib
import random
import re
import socket
import subprocess
import tempfile
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Callable
from typing import Any

GROUPS = {"scalableapps": "apis/scalableapp.dev/v1alpha1", "cronjobs": "apis/batch/v1", "jobs": "apis/batch/v1",
          **dict.fromkeys(("deployments", "replicasets", "statefulsets"), "apis/apps/v1")}
LONG_AGO = "2026-01-01T00:00:00Z"


def until(what: Callable[[], str], holds: Callable[[], Any]) -> Any:
    deadline, last = time.monotonic() + float(os.environ.get("PATIENCE_SECONDS", 60)), None
    while time.monotonic() < deadline:
        try:
            if result := holds():
                return result
        except (OSError, LookupError, ValueError) as error:
            last = error
        time.sleep(0.1)
    raise AssertionError(f"timed out, after the error {last!r}: {what()}")


class Operator(contextlib.ExitStack):
    def __init__(self, program: str, api_server: str) -> None:
        super().__init__()
        self._program, self._folder = program, pathlib.Path(self.enter_context(tempfile.TemporaryDirectory()))
        self._start(api_server, "--port-file", f"{self._folder}/port", "--kubeconfig-file", f"{self._folder}/config")
        until(lambda: "the API server", (self._folder / "config").read_text)
        self._port = until(lambda: "its port", (self._folder / "port").read_text).strip()
        self.api("secrets", "POST", {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "scalableapp-key"},
                                     "data": {"key": "dGVzdA=="}})
        self.starts = 0
        self._launch()

    def _start(self, *words: str) -> "subprocess.Popen[bytes]":
        process = self.enter_context(subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        self.callback(process.kill)
        return process

    def _launch(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as free:
            self._address = f"127.0.0.1:{free.getsockname()[1]}"
        self._process = self._start(self._program, "--kubeconfig", f"{self._folder}/config", "--lease-namespace", "default",
                                    "--listen", self._address)
        self.starts += 1

    def restart(self) -> None:
        self._process.terminate()
        self._process.wait()
        self._launch()

    def api(self, path: str, method: str = "GET", body: Any = None) -> Any:
        url = f"http://127.0.0.1:{self._port}/{GROUPS.get(re.split('[/?]', path)[0], 'api/v1')}/namespaces/default/{path}"
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        request = urllib.request.Request(url, body and json.dumps(body).encode(), {"Content-Type": kind}, method=method)
        with urllib.request.urlopen(request) as answer:
            return json.load(answer)

    def throttle(self, part: str) -> None:
        """From now on, the API server answers the patches of matching paths with 429."""
        fault = {"kind": "Status", "status": 429, "method": "PATCH", "part": part, "times": 1000000}
        urllib.request.urlopen(f"http://127.0.0.1:{self._port}/control/inject", json.dumps(fault).encode()).close()

    def scrape(self, app: str) -> dict[str, str]:
        """The series of one application and of the lease, with the label that tells the operator's pods apart."""
        with urllib.request.urlopen(f"http://{self._address}/metrics") as answer:
            found = re.findall(r"(?m)^((?:scalableapp|leader_election)_\w+\{.*)\} (\S+)$", answer.read().decode())
        return {f'{name},instance="{self.starts}"}}': value for name, value in found
                if name.startswith("leader") or f'name="{app}"' in name}


class Patroni(http.server.ThreadingHTTPServer):
    """The only member of a database, which is its primary while `leads`."""
    def __init__(self, member: str) -> None:
        self.leads, self.login = True, "Works"
        patroni = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                itself = {"name": member, "role": "leader" if patroni.leads else "replica", "timeline": 1,
                          "state": "running" if patroni.leads else "stopped", "tags": {"login": patroni.login}}
                body = json.dumps({"members": [itself]} if self.path == "/cluster" else {}).encode()
                self.send_response(200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_: Any) -> None:
                pass

        super().__init__(("127." + ".".join(str(random.randrange(2, 250)) for _ in range(3)), 8008), Handler)
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def __exit__(self, *_: Any) -> None:
        self.shutdown()
        self.server_close()


class Application:
    def __init__(self, operator: Operator, name: str, spec: dict[str, Any], database_address: str) -> None:
        self.name, self._operator, self._database_address = name, operator, database_address
        self.ready: dict[str, int] = {}  # the ready pods of a tier or a workload, if not all are
        self.crashing = ""  # a tier
        self._done: dict[str, Any] = {}
        operator.api("scalableapps", "POST", {"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": name},
                                              "spec": {**spec, "web": {"image": "shop:1", "replicas": 3, **spec.get("web", {})}}})

    def edit(self, **spec: Any) -> None:
        self._operator.api(f"scalableapps/{self.name}", "PATCH", {"spec": spec})

    def status(self) -> Any:
        app = self._operator.api(f"scalableapps/{self.name}")
        return app["status"] if app.get("status", {}).get("observedGeneration") == app["metadata"]["generation"] else {}

    def children(self, plural: str) -> list[Any]:
        found = self._operator.api(f"{plural}?labelSelector=scalableapp.dev/app%3D{self.name}")
        return [{**item, "apiVersion": found["apiVersion"], "kind": found["kind"].removesuffix("List")} for item in found["items"]]

    def add_child(self, owner: Any, version: str, kind: str, name: str, metadata: Any, spec: Any) -> Any:
        reference = {"apiVersion": owner["apiVersion"], "kind": owner["kind"], "controller": True,
                     **{key: owner["metadata"][key] for key in ("name", "uid")}}
        child = {"apiVersion": version, "kind": kind, "metadata": {**metadata, "name": name, "ownerReferences": [reference]}, "spec": spec}
        try:
            return self._operator.api(kind.lower() + "s", "POST", child)
        except urllib.error.HTTPError as error:
            error.close()
            return self._operator.api(f"{kind.lower()}s/{name}", "PATCH", child)

    def end_job(self, name: str, how: str) -> None:
        self._operator.api(f"jobs/{name}/status", "PATCH", {"status": {"conditions": [
            {"type": how, "status": "True", "reason": "BackoffLimitExceeded", "lastTransitionTime": LONG_AGO}]}})

    def run_pods(self) -> None:
        for plural in ("deployments", "statefulsets"):
            for workload in self.children(plural):
                self._run(plural, workload)

    def _run(self, plural: str, workload: Any) -> None:
        about, spec = workload["metadata"], workload["spec"]
        name, tier, template, wanted = about["name"], about["labels"]["scalableapp.dev/tier"], spec["template"], spec.get("replicas", 1)
        ready = min(wanted, self.ready.get(name, self.ready.get(tier, wanted)))
        state = (about["uid"], about["generation"], wanted, ready, self.crashing)
        if self._done.get(name) == state:
            return
        owner = workload
        if plural == "deployments":
            owner = self.add_child(workload, "apps/v1", "ReplicaSet", name + "-a", template["metadata"],
                                   {"replicas": wanted, "selector": spec["selector"], "template": template})
        for number in range(wanted):
            pod = f"{name}-{number}"
            metadata = {**template["metadata"], "labels": {**template["metadata"]["labels"], "controller-revision-hash": "a"}}
            self.add_child(owner, "v1", "Pod", pod, metadata, {**template["spec"], "nodeName": f"node-{number}"})
            # Only the database has an address, so the operator polls nothing else.
            self._operator.api(f"pods/{pod}/status", "PATCH", {"status": {
                "phase": "Running", "podIP": self._database_address if tier == "database" else None,
                "conditions": [{"type": "Ready", "status": str(number < ready), "lastTransitionTime": LONG_AGO}],
                "containerStatuses": [{"name": template["spec"]["containers"][0]["name"], "ready": number < ready, "state": {"running": {}},
                                       "restartCount": 2 if tier == self.crashing else 0}]}})
        for number in range(wanted, self._done[name][2] if name in self._done else 0):
            self._operator.api(f"pods/{name}-{number}", "DELETE")
        self._operator.api(f"{plural}/{name}/status", "PATCH", {"status": {
            "observedGeneration": about["generation"], "replicas": wanted, "updatedReplicas": wanted, "readyReplicas": ready,
            "availableReplicas": ready, **({"updateRevision": "a"} if plural == "statefulsets" else {})}})
        self._done[name] = state
