"""Stands in for the controllers and kubelets of an API server that has none: every Deployment and StatefulSet gets ready pods.

The pods of a workload take turns on three nodes, whose Leases are renewed. No pod is ever replaced or removed.
"""
import datetime
import itertools
import queue
import subprocess
import threading
from typing import Any

from kube import MERGE, Api, Watch
from say import Failed
from simulated_pods import POD_RANGE

Object = dict[str, Any]
NODES = 3
LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
RENEW_SECONDS = 10
THREADS = 16


def node_name(number: int) -> str:
    return f"node-{number}"


def timestamp() -> str:
    return datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def owned_by(owner: Object) -> list[Object]:
    meta = owner["metadata"]
    return [{"apiVersion": "apps/v1", "kind": owner["kind"], "name": meta["name"], "uid": meta["uid"], "controller": True}]


def scale_to_minimum(api: Api, autoscaler: Object) -> None:
    spec, space = autoscaler["spec"], autoscaler["metadata"]["namespace"]
    api.must("PATCH", f"/apis/apps/v1/namespaces/{space}/deployments/{spec['scaleTargetRef']['name']}/scale",
             {"spec": {"replicas": spec["minReplicas"]}}, MERGE)


class SimulatedNodes:
    """Serves the workloads that are made from the start of the block until its end."""

    def __init__(self, api: Api) -> None:
        subprocess.run(["ip", "route", "replace", "local", POD_RANGE, "dev", "lo"], check=True)
        self._api = api
        self._addresses = itertools.count(1)
        self._owners: dict[str, Object] = {}  # of pods, by the UID of their workload
        self._pods: dict[str, int] = {}
        self._generations: dict[str, int] = {}  # the newest of each workload
        self._namespaces: set[str] = set()
        self._alive = set(range(NODES))
        self._renewing = threading.Lock()
        self._over = threading.Event()
        self._queues: list[queue.SimpleQueue[Object | None]] = [queue.SimpleQueue() for _ in range(THREADS)]
        for node in self._alive:
            api.must("POST", LEASES, {"metadata": {"name": node_name(node)}, "spec": {"leaseDurationSeconds": 4 * RENEW_SECONDS}})
        self._watches = [Watch(api, f"/apis/apps/v1/{plural}", self._note) for plural in ("deployments", "statefulsets")]
        self._watches.append(Watch(api, "/apis/autoscaling/v2/horizontalpodautoscalers", lambda _, one: scale_to_minimum(api, one)))
        self._threads = [threading.Thread(target=self._serve, args=[changes], daemon=True) for changes in self._queues]
        self._threads.append(threading.Thread(target=self._renew_all, daemon=True))
        for thread in self._threads:
            thread.start()

    def lose(self, node: int) -> None:
        """The node renews its Lease a last time, which is the worst moment, and its pods stop answering."""
        with self._renewing:
            self._alive.remove(node)
            self._renew(node)
        rule = f"table ip lost{node} {{ chain input {{ type filter hook input priority 0; ip daddr 100.{64 + node}.0.0/16 drop; }}; }}\n"
        if subprocess.run(["nft", "-f", "-"], input=rule, text=True, check=False).returncode != 0:
            raise Failed("nft cannot drop the packets of a simulated node")

    def _renew(self, node: int) -> None:
        self._api.must("PATCH", f"{LEASES}/{node_name(node)}", {"spec": {"renewTime": timestamp()}}, MERGE)

    def _renew_all(self) -> None:
        while not self._over.is_set():
            with self._renewing:
                for node in self._alive:
                    self._renew(node)
            self._over.wait(RENEW_SECONDS / 2)  # on a busy machine, a healthy node must not look late

    def _note(self, _: str, workload: Object) -> None:
        uid = workload["metadata"]["uid"]
        if self._generations.get(uid) != workload["metadata"]["generation"]:
            self._generations[uid] = workload["metadata"]["generation"]
            self._queues[hash(uid) % THREADS].put(workload)

    def _serve(self, changes: queue.SimpleQueue[Object | None]) -> None:
        while (workload := changes.get()) is not None:
            if self._generations[workload["metadata"]["uid"]] == workload["metadata"]["generation"]:
                self._bring_up(workload)

    def _bring_up(self, workload: Object) -> None:
        meta, spec = workload["metadata"], workload["spec"]
        space, uid, count = meta["namespace"], meta["uid"], spec["replicas"]
        if space not in self._namespaces:
            self._api.must("POST", f"/api/v1/namespaces/{space}/serviceaccounts", {"metadata": {"name": "default"}}, allow=(409,))
            self._namespaces.add(space)
        if uid not in self._owners:
            self._owners[uid] = workload if workload["kind"] == "StatefulSet" else self._api.must(
                "POST", f"/apis/apps/v1/namespaces/{space}/replicasets", {
                    "metadata": {"name": meta["name"], "labels": spec["template"]["metadata"]["labels"],
                                 "ownerReferences": owned_by(workload)},
                    "spec": {field: spec[field] for field in ("replicas", "selector", "template")}})
        for index in range(self._pods.get(uid, 0), count):
            self._add_pod(workload, index)
            self._pods[uid] = index + 1
        status: Object = dict.fromkeys(("replicas", "readyReplicas", "availableReplicas", "updatedReplicas"), count)
        status["observedGeneration"] = meta["generation"]
        if workload["kind"] == "StatefulSet":
            status["currentRevision"] = status["updateRevision"] = uid
        plural = workload["kind"].lower() + "s"
        self._api.must("PATCH", f"/apis/apps/v1/namespaces/{space}/{plural}/{meta['name']}/status", {"status": status}, MERGE)

    def _add_pod(self, workload: Object, index: int) -> None:
        meta, template = workload["metadata"], workload["spec"]["template"]
        core, name, node = f"/api/v1/namespaces/{meta['namespace']}", f"{meta['name']}-{index}", index % NODES
        volumes = list(template["spec"].get("volumes", []))
        for claim in workload["spec"].get("volumeClaimTemplates", []):
            claim_name = f"{claim['metadata']['name']}-{name}"
            labels = claim["metadata"].get("labels", {}) | workload["spec"]["selector"]["matchLabels"]
            self._api.must("POST", f"{core}/persistentvolumeclaims",
                           {"metadata": {"name": claim_name, "labels": labels}, "spec": claim["spec"]})
            self._api.must("PATCH", f"{core}/persistentvolumeclaims/{claim_name}/status",
                           {"status": {"phase": "Bound", "capacity": claim["spec"]["resources"]["requests"]}}, MERGE)
            volumes.append({"name": claim["metadata"]["name"], "persistentVolumeClaim": {"claimName": claim_name}})
        self._api.must("POST", f"{core}/pods", {
            "metadata": template["metadata"] | {
                "name": name, "ownerReferences": owned_by(self._owners[meta["uid"]]),
                "labels": template["metadata"]["labels"] | {"controller-revision-hash": meta["uid"]}},
            "spec": template["spec"] | {"nodeName": node_name(node), "volumes": volumes}})
        high, low = divmod(next(self._addresses), 254)
        since = timestamp().partition(".")[0] + "Z"
        self._api.must("PATCH", f"{core}/pods/{name}/status", {"status": {
            "phase": "Running", "podIP": f"100.{64 + node}.{high}.{low + 1}",
            "conditions": [{"type": kind, "status": "True", "lastTransitionTime": since} for kind in ("ContainersReady", "Ready")]}}, MERGE)

    def __enter__(self) -> "SimulatedNodes":
        return self

    def __exit__(self, *_: object) -> None:
        for watch in self._watches:
            watch.stop()
        self._over.set()
        for changes in self._queues:
            changes.put(None)
        for thread in self._threads:
            thread.join()
