"""A mutating webhook for new pods. It listens on loopback, so run it with `cluster exec`, beside the API server."""
import base64
import http.server
import json
import ssl
import subprocess
import tempfile
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any

Decide = Callable[[dict[str, Any]], dict[str, Any]]  # from a pod's spec to the response of an AdmissionReview


def serve(decide: Decide) -> dict[str, str]:
    """Returns the webhook's clientConfig."""
    class Admission(http.server.BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["request"]
            body = json.dumps({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
                               "response": decide(request["object"]["spec"]) | {"uid": request["uid"]}}).encode()
            self.send_response_only(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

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


def start(name: str, namespaces: list[str], decide: Decide) -> None:
    subprocess.run(["kubectl", "apply", "-f", "-"], check=True, text=True, input=json.dumps({
        "apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration", "metadata": {"name": name},
        "webhooks": [{
            "name": f"{name}.scalableapp.dev", "clientConfig": serve(decide), "sideEffects": "None", "admissionReviewVersions": ["v1"],
            "namespaceSelector": {"matchExpressions": [{"key": "kubernetes.io/metadata.name", "operator": "In", "values": namespaces}]},
            "rules": [{"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}]}]}))
