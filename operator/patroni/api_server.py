"""Calls Kubernetes' API server as Patroni does: at the address that the kubelet gives each pod, and never through a proxy."""
import json
import os
import ssl
import urllib.error
import urllib.request
from typing import Any

from . import network

ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount/"


def address() -> tuple[str, int]:
    return os.environ.get("KUBERNETES_SERVICE_HOST", ""), int(os.environ.get("KUBERNETES_SERVICE_PORT", 443))


def authority() -> str:
    host, port = address()
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def unreachable(cause: object) -> OSError:
    return OSError(f"cannot reach the API server at {authority()} ({cause}): allow that in your NetworkPolicies")


def require_connection() -> None:
    """Raises an error if the API server is unreachable. Patroni would retry silently until its startup probe fails."""
    host, port = address()
    if host and not network.await_server(host, port):
        raise unreachable(f"no connection in {network.LONGEST_WAIT_SECONDS} s")


def without_strict_checks(context: ssl.SSLContext) -> ssl.SSLContext:
    """Turns off Python's strict X.509 checks. They require extensions, such as the authority key identifier, that the certificates of old
    Kubernetes clusters lack. Kubernetes' own clients accept those certificates. The chain and the name are still verified."""
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


def call(path: str, method: str = "GET", change: Any = None, timeout: float = 10) -> Any:
    with open(ACCOUNT + "token", encoding="ascii") as file:
        token = file.read()
    request = urllib.request.Request(
        f"https://{authority()}/api/v1/{path}", change and json.dumps(change).encode(),
        {"Authorization": "Bearer " + token, "Content-Type": "application/merge-patch+json"}, method=method)
    tls = urllib.request.HTTPSHandler(context=without_strict_checks(ssl.create_default_context(cafile=ACCOUNT + "ca.crt")))
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({}), tls).open(request, timeout=timeout) as answer:
            return json.load(answer)
    except urllib.error.HTTPError as error:
        reason = f"{error.reason}, from the API server for {method} {path}"
        raise urllib.error.HTTPError(request.full_url, error.code, reason, error.headers, None) from error
    except OSError as error:
        raise unreachable(getattr(error, "reason", error)) from error
