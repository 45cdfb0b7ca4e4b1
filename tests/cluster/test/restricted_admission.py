"""restricted_admission.py NAMESPACE...: a webhook for their pods, which runs until its standard input is closed.

Like OpenShift's restricted-v2, it assigns a user ID and refuses any other. Like AKS, it adds proxy variables. Nothing listens at
the proxy's address, and there is no NO_PROXY, so a program that uses them fails.
"""
import base64
import json
import sys

import webhook

USER = 1000680000
PROXY = [{"name": name, "value": "http://127.0.0.1:9"} for name in ("HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy")]


def decide(pod):
    containers = pod.get("initContainers", []) + pod["containers"]
    ids = {part.setdefault("securityContext", {}).get(field, USER) for part in [pod, *containers] for field in ("runAsUser", "fsGroup")}
    if ids != {USER}:
        return {"allowed": False, "status": {"message": f"unable to validate against any security context constraint: {ids - {USER}}"}}
    pod["securityContext"]["fsGroup"] = USER
    for container in containers:
        container["securityContext"]["runAsUser"] = USER
        container["env"] = container.get("env", []) + PROXY
    patch = json.dumps([{"op": "add", "path": "/spec", "value": pod}]).encode()
    return {"allowed": True, "patchType": "JSONPatch", "patch": base64.b64encode(patch).decode()}


webhook.start("restricted", sys.argv[1:], decide)
sys.stdin.read()
