"""A user's shell on the local cluster, for tests that run the commands of a page. Their arguments: PLUGIN SHOP MIGRATE MIGRATION_FILE."""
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


def shell(line: str, code: int = 0) -> str:
    print("$", line, flush=True)
    script = f"KUBECONFIG=$PWD/kubeconfig PATH={PLUGIN.parent}:$PATH; {line}"
    done = subprocess.run([CLUSTER, "exec", "--", "bash", "-o", "pipefail", "-c", script],
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=400)
    print(done.stdout, flush=True)
    assert done.returncode == code, f"exit code {done.returncode}"
    return done.stdout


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
