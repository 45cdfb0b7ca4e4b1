"""Argo CD's real controller and repository server, as processes in the network of the local cluster."""
import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from terminal import CLUSTER, ROOT, shell

Json = dict[str, Any]
SERVER = "https://kubernetes.default.svc"
REDIS_PORT, REPOSITORY_PORT, METRICS_PORT = 16379, 18081, 18082


def argocd_program() -> str:
    found = subprocess.run([ROOT / "tests/gitops/tools", "argocd"], stdout=subprocess.PIPE, text=True)
    if found.returncode:
        sys.exit(found.returncode)
    return found.stdout.strip()


def apply(*objects: Json) -> None:
    Path("objects.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    shell("kubectl apply -f objects.json")


def argo_object(kind: str, name: str, spec: Json) -> Json:
    return {"apiVersion": "argoproj.io/v1alpha1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def install_definitions() -> None:
    """The package has no CRDs, and the controller needs no schema."""
    version = {"name": "v1alpha1", "served": True, "storage": True,
               "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}}
    apply(*({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": f"{plural}.argoproj.io"},
             "spec": {"group": "argoproj.io", "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": [version]}}
            for kind, plural in (("Application", "applications"), ("AppProject", "appprojects"))))
    shell("kubectl wait --for=condition=Established crd/applications.argoproj.io crd/appprojects.argoproj.io")


@contextmanager
def process(name: str, *command: str) -> Iterator[None]:
    home = Path.cwd()
    variables = [f"ARGOCD_BINARY_NAME={name}", "ARGOCD_FAKE_IN_CLUSTER=true", "ARGOCD_GPG_ENABLED=false", f"HOME={home}", f"TMPDIR={home}",
                 f"ARGOCD_ASK_PASS_SOCK={home}/ask-pass.sock", f"KUBECONFIG={home}/kubeconfig"]
    with open(Path(os.environ.get("E2E_LOGS", home), f"{name}.log"), "w") as log:
        child = subprocess.Popen([CLUSTER, "exec", "--", "env", *variables, *command], stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                 start_new_session=True)
    try:
        yield
    finally:
        os.killpg(child.pid, signal.SIGKILL)
        child.wait()


@contextmanager
def argo_cd(program: str, namespace: str, settings: dict[str, str]) -> Iterator[None]:
    """It runs in, and deploys to, the test's namespace. `settings` is the data of argocd-cm."""
    install_definitions()
    labels = {"app.kubernetes.io/part-of": "argocd"}
    apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "argocd-cm", "labels": labels}, "data": settings},
          {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "argocd-secret", "labels": labels},
           "stringData": {"server.secretkey": "unused"}},
          {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "cluster", "labels": {"argocd.argoproj.io/secret-type": "cluster"}},
           "stringData": {"server": SERVER, "name": "local", "namespaces": namespace, "config": "{}"}},
          argo_object("AppProject", "default", {"sourceRepos": ["*"], "destinations": [{"server": SERVER, "namespace": namespace}]}))
    redis = f"--redis=127.0.0.1:{REDIS_PORT}"
    with ExitStack() as stack:
        stack.callback(shell, "kubectl delete crd applications.argoproj.io appprojects.argoproj.io")
        stack.enter_context(process("argocd-redis", "redis-server", "--bind", "127.0.0.1", "--port", str(REDIS_PORT), "--save", ""))
        stack.enter_context(process("argocd-repo-server", program, redis, "--disable-tls", "--revision-cache-expiration=1s",
                                    "--address=127.0.0.1", f"--port={REPOSITORY_PORT}", "--metrics-address=127.0.0.1",
                                    f"--metrics-port={METRICS_PORT}"))
        shell(f"for try in $(seq 300); do (: </dev/tcp/127.0.0.1/{REPOSITORY_PORT}) 2>/dev/null && exit; sleep 0.2; done; exit 1")
        stack.enter_context(process("argocd-application-controller", program, redis, f"--namespace={namespace}", "--app-resync=3",
                                    "--app-resync-jitter=0", "--persist-resource-health", f"--repo-server=127.0.0.1:{REPOSITORY_PORT}",
                                    "--repo-server-plaintext", f"--metrics-port={METRICS_PORT + 1}", "--commit-server=127.0.0.1:1"))
        yield


def follow_repository(url: str, namespace: str, options: list[str]) -> None:
    apply(argo_object("Application", "site", {
        "project": "default", "source": {"repoURL": url, "path": ".", "targetRevision": "main"},
        "destination": {"server": SERVER, "namespace": namespace},
        "syncPolicy": {"automated": {"prune": True, "selfHeal": True}, "syncOptions": options}}))


def await_output(line: str, expected: str, seconds: float = 240) -> None:
    deadline = time.monotonic() + seconds
    while expected not in shell(f"{line} || true"):
        assert time.monotonic() < deadline, f"no {expected}"
        time.sleep(2)
