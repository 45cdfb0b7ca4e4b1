"""The real operator on the empty API server at $KUBECONFIG, with a model of Kubernetes' controllers and of the kubelet.

Words in a pod decide its fate: an image with "missing" cannot be pulled, one with "slow" starts late, and a program with "crash" in its
image, arguments or variables exits, with "unrecorded" leaving no last state.
`started` has the image and the variables that each running container has read.
"""
import base64
import collections
import hashlib
import http.server
import json
import os
import subprocess
import threading
import time
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

Json = dict[str, Any]
GROUPS = {"deployments": "apis/apps/v1", "replicasets": "apis/apps/v1", "statefulsets": "apis/apps/v1", "jobs": "apis/batch/v1",
          "scalableapps": "apis/scalableapp.dev/v1alpha1"}
CRASH_LOG = ["starting", "ValueError: the cause", "API_TOKEN=hush-hush", "failed to boot"]
REVISION = "deployment.kubernetes.io/revision"
# What a kubelet answers while it replaces a container.
LOGS_AT_A_RESTART = [b"", b"unable to retrieve container logs for containerd://0123",
                     b'failed to try resolving symlinks in path "/var/log"']
RETRY_SECONDS = {"crash": 1.5, "config": 8.0, "pull": 8.0, "starting": 0.5, "slow": 10.0}


def now() -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())


class Api:
    def __init__(self, url: str) -> None:
        self.url = url
        self._opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def raw(self, method: str, target: str, body: bytes | None, headers: dict[str, str]) -> tuple[int, str, bytes]:
        request = urllib.request.Request(self.url + target, body, headers, method=method)
        try:
            with self._opener.open(request, timeout=60) as answer:
                return answer.status, answer.headers["Content-Type"], answer.read()
        except urllib.error.HTTPError as error:
            return error.code, error.headers["Content-Type"], error.read()

    def call(self, method: str, plural: str, namespace: str = "", name: str = "", body: Json | None = None) -> Json:
        """An empty object if the server refuses."""
        target = "/" + "/".join(filter(None, [GROUPS.get(plural, "api/v1"), namespace and "namespaces/" + namespace, plural, name]))
        status, _, text = self.raw(method, target, body and json.dumps(body).encode() or None,
                                   {"Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"})
        assert status not in (400, 422), text
        return json.loads(text) if status < 300 else {}

    def all(self, plural: str, namespace: str = "") -> list[Json]:
        return self.call("GET", plural, namespace)["items"]


def owner_uid(child: Json) -> str:
    return next((owner["uid"] for owner in child["metadata"].get("ownerReferences", [])), "")


def is_ready(pod: Json) -> bool:
    return any(one["type"] == "Ready" and one["status"] == "True" for one in pod.get("status", {}).get("conditions", []))


class Controllers:
    def __init__(self, api: Api) -> None:
        self.api = api
        self.started: dict[str, dict[str, str]] = {}
        self.logs: dict[tuple[str, str], list[str]] = {}
        self.server_images: dict[str, str] = {}  # by namespace: what a new pod of a StatefulSet pulls
        self.without_node: set[tuple[str, str]] = set()  # namespaces and names of pods
        self._next_attempt: dict[str, float] = {}
        self._pods: list[Json] = []
        self._serial = 0

    def step(self) -> None:
        self._pods = self.api.all("pods")
        for pod in self._pods:
            wait = RETRY_SECONDS["slow" if "slow" in pod["spec"]["containers"][0]["image"] else "starting"]
            if time.monotonic() >= self._next_attempt.setdefault(pod["metadata"]["uid"], time.monotonic() + wait):
                self._start(pod)
        sets = self.api.all("replicasets")
        for deployment in self.api.all("deployments"):
            self._roll_out(deployment, [one for one in sets if owner_uid(one) == deployment["metadata"]["uid"]])
        for servers in self.api.all("statefulsets"):
            self._run_servers(servers)
        jobs = self.api.all("jobs")
        for job in jobs:
            self._run_job(job)
        for pod in self._pods:  # the garbage collector
            if pod["metadata"]["ownerReferences"][0]["kind"] == "Job" and all(job["metadata"]["uid"] != owner_uid(pod) for job in jobs):
                self._change("DELETE", "pods", pod)

    def _create(self, plural: str, owner: Json, kind: str, name: str, template: Json) -> Json:
        meta = owner["metadata"]
        self.api.call("POST", "serviceaccounts", meta["namespace"], body={"metadata": {"name": "default"}})
        reference = {"apiVersion": "batch/v1" if kind == "Job" else "apps/v1", "kind": kind, "name": meta["name"], "uid": meta["uid"],
                     "controller": True}
        return self.api.call("POST", plural, meta["namespace"], body={
            "apiVersion": "v1" if plural == "pods" else "apps/v1", "kind": "Pod" if plural == "pods" else "ReplicaSet",
            "metadata": {**template["metadata"], "name": name, "ownerReferences": [reference]}, "spec": template["spec"]})

    def _new_pod(self, owner: Json, kind: str) -> None:
        self._serial += 1
        self._create("pods", owner, kind, f"{owner['metadata']['name']}-{self._serial:05}", owner["spec"]["template"])

    def _pods_of(self, owner: Json) -> list[Json]:
        return [pod for pod in self._pods if owner_uid(pod) == owner["metadata"]["uid"]]

    def _change(self, method: str, plural: str, one: Json, body: Json | None = None, part: str = "") -> None:
        self.api.call(method, plural, one["metadata"]["namespace"], one["metadata"]["name"] + part, body)

    def _report(self, plural: str, one: Json, status: Json) -> None:
        if any((one.get("status", {}).get(field) or None) != (value or None) for field, value in status.items()):
            self._change("PATCH", plural, one, {"status": status}, "/status")

    def _roll_out(self, deployment: Json, sets: list[Json]) -> None:
        template, wanted = deployment["spec"]["template"], deployment["spec"]["replicas"]
        name = f"{deployment['metadata']['name']}-{hashlib.sha256(json.dumps(template, sort_keys=True).encode()).hexdigest()[:8]}"
        newest = max((int(one["metadata"]["annotations"][REVISION]) for one in sets), default=0)
        current = next((one for one in sets if one["metadata"]["name"] == name), None)
        if current is None or current["metadata"]["annotations"][REVISION] != str(newest):
            note = {"metadata": {"labels": template["metadata"]["labels"], "annotations": {REVISION: str(newest + 1)}}}
            if current is None:
                self._create("replicasets", deployment, "Deployment", name, {
                    **note, "spec": {"template": template, "selector": deployment["spec"]["selector"]}})
            else:
                self._change("PATCH", "replicasets", current, note)
            self._change("PATCH", "deployments", deployment, {"metadata": {"annotations": {REVISION: str(newest + 1)}}})
            return
        new = self._pods_of(current)
        old = [pod for one in sets if one is not current for pod in self._pods_of(one)]
        done = sum(map(is_ready, new)) >= wanted
        for _ in range(wanted - len(new)):
            self._new_pod(current, "ReplicaSet")
        for pod in new[wanted:] + [pod for pod in old if done or not is_ready(pod)]:
            self._change("DELETE", "pods", pod)
        ready = sum(map(is_ready, new + old))
        self._report("deployments", deployment, {
            "observedGeneration": deployment["metadata"]["generation"], "replicas": len(new + old), "updatedReplicas": len(new),
            "readyReplicas": ready, "availableReplicas": ready})

    def _run_servers(self, servers: Json) -> None:
        template = servers["spec"]["template"]
        pods = self._pods_of(servers)
        wanted = template["spec"]["containers"][0]
        current = [pod for pod in pods if pod["spec"]["containers"][0]["resources"] == wanted["resources"]]
        names = {f"{servers['metadata']['name']}-{number}" for number in range(servers["spec"]["replicas"])}
        if missing := names - {pod["metadata"]["name"] for pod in pods}:
            wanted["image"] = self.server_images[servers["metadata"]["namespace"]]
            template["spec"].setdefault("volumes", []).extend(
                {"name": claim["metadata"]["name"], "emptyDir": {}} for claim in servers["spec"].get("volumeClaimTemplates", []))
            self._create("pods", servers, "StatefulSet", min(missing), template)
        elif not current:
            self._change("DELETE", "pods", pods[0])
        ready = sum(map(is_ready, current))
        self._report("statefulsets", servers, {
            "observedGeneration": servers["metadata"]["generation"], "replicas": len(pods), "updatedReplicas": len(current),
            "readyReplicas": ready, "availableReplicas": ready})

    def _run_job(self, job: Json) -> None:
        pods = self._pods_of(job)
        if job.get("status", {}).get("conditions"):
            return
        if not pods:
            self._new_pod(job, "Job")
        elif (end := {"Succeeded": "Complete", "Failed": "Failed"}.get(pods[0].get("status", {}).get("phase"))):
            types = ["SuccessCriteriaMet" if end == "Complete" else "FailureTarget", end]
            self._report("jobs", job, {"conditions": [{"type": one, "status": "True", "lastTransitionTime": now()} for one in types],
                                       "startTime": job["metadata"]["creationTimestamp"],
                                       "completionTime": now() if end == "Complete" else None})

    def _read(self, namespace: str, container: Json) -> dict[str, str] | str:
        """The image, the arguments and the variables, or the name of a Secret that is missing."""
        out = {"image": container["image"], "args": " ".join(container.get("args", []))}
        for source in container.get("envFrom", []):
            if "configMapRef" in source:
                out |= self.api.call("GET", "configmaps", namespace, source["configMapRef"]["name"])["data"]
            elif secret := self.api.call("GET", "secrets", namespace, source["secretRef"]["name"]):
                out |= {key: base64.b64decode(value).decode() for key, value in secret["data"].items()}
            else:
                return source["secretRef"]["name"]
        for one in container.get("env", []):
            if key := one.get("valueFrom", {}).get("secretKeyRef"):
                data = self.api.call("GET", "secrets", namespace, key["name"]).get("data", {})
                out[one["name"]] = base64.b64decode(data.get(key["key"], "")).decode()
            else:
                out[one["name"]] = one.get("value", "")
        return out

    def _start(self, pod: Json) -> None:
        meta, container = pod["metadata"], pod["spec"]["containers"][0]
        if (meta["namespace"], meta["name"]) in self.without_node:
            self._report("pods", pod, {"conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable",
                                                       "lastTransitionTime": meta["creationTimestamp"]}]})
            return
        before = pod.get("status", {})
        read = self._read(meta["namespace"], container)
        status: Json = {"name": container["name"], "ready": False, "restartCount": 0}
        phase, retry = "Pending", ""
        if "missing" in container["image"]:
            retry = "pull"
            problem = "dial tcp: lookup: no such host" if "host" in container["image"] else "not found"
            status["state"] = {"waiting": {"reason": "ImagePullBackOff", "message": f"Back-off pulling image: {problem}"}}
        elif isinstance(read, str):
            retry = "config"
            status["state"] = {"waiting": {"reason": "CreateContainerConfigError", "message": f'secret "{read}" not found'}}
        else:
            crashes = "crash" in " ".join(read.values())
            lines = CRASH_LOG if crashes else ["all is well"]
            self.logs[meta["namespace"], meta["name"]] = [f"{now()[:-1]}.{number + 1:03}Z {line}" for number, line in enumerate(lines)]
            end = {"exitCode": 3 if crashes else 0, "startedAt": now(), "finishedAt": now()}
            if meta["ownerReferences"][0]["kind"] == "Job":
                phase = "Failed" if crashes else "Succeeded"
                status["state"] = {"terminated": {**end, "message": "\n".join(lines)}}
            elif crashes:
                phase, retry = "Running", "crash"
                status |= {"state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": end},
                           "restartCount": sum(one["restartCount"] + 1 for one in before.get("containerStatuses", []))}
                if "unrecorded" in container["image"]:
                    del status["lastState"]
            else:
                phase = "Running"
                status |= {"state": {"running": {"startedAt": now()}}, "ready": True, "started": True}
                self.started[meta["uid"]] = read
        self._next_attempt[meta["uid"]] = time.monotonic() + RETRY_SECONDS.get(retry, float("inf"))
        condition = {"type": "Ready", "status": str(status["ready"]),
                     "lastTransitionTime": now() if status["ready"] else meta["creationTimestamp"]}
        self._report("pods", pod, {"phase": phase, "containerStatuses": [status], "conditions": [condition]})


def front_for_plugin(controllers: Controllers) -> http.server.ThreadingHTTPServer:
    """Adds the pods' logs, for which the API server would ask a kubelet."""
    asked: collections.Counter[tuple[str, str]] = collections.Counter()

    class Front(http.server.BaseHTTPRequestHandler):
        def answer(self) -> tuple[int, str, bytes]:
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            words = self.path.split("?")[0].split("/")
            if words[-1] != "log":
                headers = {name: self.headers[name] for name in ("Accept", "Content-Type") if name in self.headers}
                return controllers.api.raw(self.command, self.path, body or None, headers)
            pod = words[-4], words[-2]
            if "tailLines=21" in self.path and asked[pod] < len(LOGS_AT_A_RESTART):
                asked[pod] += 1
                return 200, "text/plain", LOGS_AT_A_RESTART[asked[pod] - 1]
            lines = controllers.logs.get(pod, [])
            return 200, "text/plain", "".join(
                (line if "timestamps" in self.path else line.split(" ", 1)[1]) + "\n" for line in lines).encode()

        def do_GET(self) -> None:
            status, content_type, text = self.answer()
            self.send_response(status)
            self.send_header("Content-Type", content_type)
            self.send_header("Content-Length", str(len(text)))
            self.end_headers()
            self.wfile.write(text)

        do_PATCH = do_POST = do_PUT = do_DELETE = do_GET

        def log_message(self, format: str, *args: Any) -> None:
            pass

    class Server(http.server.ThreadingHTTPServer):
        request_queue_size = 128

    return Server(("127.0.0.1", 0), Front)


def install_definitions_and_policy() -> None:
    for source in (Path(__file__).with_name("policy.yaml"), Path(__file__).resolve().parents[3] / "crds"):
        subprocess.run(["kubectl", "apply", "--server-side", "-f", source], check=True, stdout=subprocess.DEVNULL)
    subprocess.run(["kubectl", "wait", "--for=condition=Established", "crds", "--all"], check=True, stdout=subprocess.DEVNULL)


class ModelCluster:
    def __init__(self, folder: Path, operator: str) -> None:
        install_definitions_and_policy()
        proxy = subprocess.Popen(["kubectl", "proxy", "--port=0"], stdout=subprocess.PIPE, text=True)
        assert proxy.stdout
        self._processes = [proxy]
        self.api = Api("http://" + proxy.stdout.readline().split()[-1])
        with open(folder / "operator.log", "w") as log:
            self._processes.append(subprocess.Popen(
                [operator, "--kubeconfig", os.environ["KUBECONFIG"], "--listen", "127.0.0.1:0", "--leader-elect=false"],
                stdout=log, stderr=log, text=True))
        self.controllers = Controllers(self.api)
        self._front = front_for_plugin(self.controllers)
        self.kubeconfig = folder / "config"
        self.kubeconfig.write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "front", "users": [{"name": "front", "user": {}}],
            "clusters": [{"name": "front", "cluster": {"server": f"http://127.0.0.1:{self._front.server_port}"}}],
            "contexts": [{"name": "front", "context": {"cluster": "front", "user": "front"}}]}))
        self._stop = threading.Event()
        self._threads = [threading.Thread(target=work) for work in (self._front.serve_forever, self._control)]
        for thread in self._threads:
            thread.start()

    def _control(self) -> None:
        while not self._stop.wait(0.3):
            self.controllers.step()

    def close(self) -> None:
        self._stop.set()
        self._front.shutdown()
        for thread in self._threads:
            thread.join()
        self._front.server_close()
        for process in reversed(self._processes):
            process.terminate()
            process.wait()
