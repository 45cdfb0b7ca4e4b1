"""late_pods.py NAMESPACE SECONDS: until SIGTERM, each new pod starts that much later, as if it waited for a node, an image or a volume.

A webhook gives the pod a scheduling gate, which is removed when the time is over.
"""
import base64
import datetime
import json
import subprocess
import sys
import time
from typing import Any

import webhook

GATED = "{range .items[?(@.spec.schedulingGates)]}{.metadata.name} {.metadata.creationTimestamp}{'\\n'}{end}"


def add_gate(pod: dict[str, Any]) -> dict[str, Any]:
    if "nodeName" in pod:  # such a pod is not scheduled, and the API server refuses a gate
        return {"allowed": True}
    patch = [{"op": "add", "path": "/spec/schedulingGates", "value": [{"name": "scalableapp.dev/late"}]}]
    return {"allowed": True, "patchType": "JSONPatch", "patch": base64.b64encode(json.dumps(patch).encode()).decode()}


def open_gates(namespace: str, seconds: int) -> None:
    """A call that fails is repeated in the next round."""
    kubectl = ["kubectl", "-n", namespace]
    for line in subprocess.run([*kubectl, "get", "pods", "-o", "jsonpath=" + GATED], stdout=subprocess.PIPE, text=True).stdout.splitlines():
        name, created = line.split()
        if time.time() >= datetime.datetime.fromisoformat(created).timestamp() + seconds:
            subprocess.run([*kubectl, "patch", "pod", name, "--type=merge", "-p", '{"spec": {"schedulingGates": null}}'],
                           stdout=subprocess.DEVNULL)


if __name__ == "__main__":
    webhook.start("late", [sys.argv[1]], add_gate)
    while True:
        open_gates(sys.argv[1], int(sys.argv[2]))
        time.sleep(3)
