"""restricted_admission.py NAMESPACE...: a webhook for their pods, which runs until its standard input is closed.

Like OpenShift's restricted-v2, it assigns a user ID and refuses any other. Like AKS, it adds proxy variables. Nothing listens at
the proxy's address, and there is no NO_PROXY, so a program that uses them fails.
"""
import base64
import http.server
import json
import ssl
import subprocess
import sys
import tempfile
import threading
from pathlib import Path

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


class Admission(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["request"]
        body = json.dumps({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
                           "response": decide(request["object"]["spec"]) | {"uid": request["uid"]}}).encode()
        self.send_response_only(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)


def serve():
    """Returns the webhook's clientConfig."""
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run("openssl req -x509 -newkey ed25519 -noenc -keyout key -out crt -subj /CN=admission "
                       "-addext subjectAltName=IP:127.0.0.1".split(), cwd=folder, check=True)
        tls.load_cert_chain(f"{folder}/crt", f"{folder}/key")
        certificate = Path(folder, "crt").read_bytes()
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Admission)
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return {"url": f"https://127.0.0.1:{server.server_port}", "caBundle": base64.b64encode(certificate).decode()}


subprocess.run(["kubectl", "apply", "-f", "-"], check=True, text=True, input=json.dumps({
    "apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration", "metadata": {"name": "restricted"},
    "webhooks": [{
        "name": "restricted.scalableapp.dev", "clientConfig": serve(), "sideEffects": "None", "admissionReviewVersions": ["v1"],
        "namespaceSelector": {"matchExpressions": [{"key": "kubernetes.io/metadata.name", "operator": "In", "values": sys.argv[1:]}]},
        "rules": [{"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}]}]}))
sys.stdin.read()
