"""A user's shell on the local cluster, for tests that run the commands of a page. Their arguments: PLUGIN SHOP MIGRATE MIGRATION_FILE."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
PLUGIN, SHOP, MIGRATE, MIGRATION_FILE = map(Path, sys.argv[1:])
CLUSTER = os.environ.get("CLUSTER", "")


def shell(line: str, code: int = 0, account: str = "") -> str:
    """`account`: one from add_account. Without it, the line runs as the cluster's administrator."""
    print(f"{account}$", line, flush=True)
    script = f"KUBECONFIG=$PWD/kubeconfig{account and '-' + account} PATH={PLUGIN.parent}:$PATH; {line}"
    done = subprocess.run([CLUSTER, "exec", "--", "bash", "-o", "pipefail", "-c", script],
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=400)
    print(done.stdout, flush=True)
    assert done.returncode == code, f"exit code {done.returncode}"
    return done.stdout


def add_account(name: str, role: str) -> None:
    """A ServiceAccount with only that role in the test's namespace, such as "clusterrole=edit"."""
    config = json.loads(shell("kubectl config view --minify -o json"))
    context = config["contexts"][0]["context"]
    shell(f"kubectl create serviceaccount {name}")
    shell(f"kubectl create rolebinding {name} --{role} --serviceaccount={context['namespace']}:{name}")
    shell(f"cp kubeconfig kubeconfig-{name}")
    shell(f'kubectl config set-credentials {name} --token="$(KUBECONFIG=kubeconfig kubectl create token {name})" && '
          f"kubectl config set-context --current --user={name}", account=name)
    shell("for try in $(seq 50); do kubectl auth can-i get scalableapps && exit; sleep 0.2; done; exit 1", account=name)


def run_in_namespace(namespace: str, migrations: dict[str, str], test: Callable[[], None]) -> None:
    """`migrations` has the SQL of each image of the shop that the test deploys."""
    if not CLUSTER:
        print("SKIP: it loads images into the local cluster")
        sys.exit(77)
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for image, sql in migrations.items():
            MIGRATION_FILE.write_text(sql)
            subprocess.run([ROOT / "tests/cluster/image", "--strip", "--name", image, "--entrypoint", "/usr/bin/shop",
                            "--copy", MIGRATION_FILE, "--out", "image.tar", SHOP, MIGRATE], check=True)
            subprocess.run([CLUSTER, "load-image", "image.tar"], check=True)
        shutil.copy(subprocess.check_output([CLUSTER, "kubeconfig"], text=True).strip(), "kubeconfig")
        shell(f"kubectl create namespace {namespace} && kubectl config set-context --current --namespace {namespace}")
        try:
            test()
        finally:
            subprocess.run([ROOT / "tests/e2e/support/remove-namespace", namespace], check=True)
