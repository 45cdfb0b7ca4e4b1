"""restore_test.py PLUGIN SHOP MIGRATE MIGRATION_FILE: undoes a bad migration with the commands of docs/backup.md, on the local cluster."""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
PLUGIN, SHOP, MIGRATE, MIGRATION_FILE = map(Path, sys.argv[1:])
CLUSTER = os.environ.get("CLUSTER", "")
NAMESPACE = "e2e-restore-page"
SECTION = (ROOT / "docs/backup.md").read_text().split("## Undo a bad migration or a wrong DELETE\n")[1].split("\n## ")[0]
FIND, RESTORE, SWAP = (block.splitlines() for block in re.findall(r"```sh\n(.*?)```", SECTION, re.DOTALL))
MIGRATIONS = {1: "CREATE TABLE IF NOT EXISTS notes (id int)", 2: "DELETE FROM products WHERE id > 1"}


def shell(line: str) -> str:
    print("$", line, flush=True)
    script = f"KUBECONFIG=$PWD/kubeconfig PATH={PLUGIN.parent}:$PATH; {line}"
    done = subprocess.run([CLUSTER, "exec", "--", "bash", "-o", "pipefail", "-c", script],
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=400)
    print(done.stdout, flush=True)
    assert done.returncode == 0, f"exit code {done.returncode}"
    return done.stdout


def deploy(release: int, **more: object) -> None:
    spec = {"web": {"image": f"restore/shop:{release}", "drainSeconds": 0}, "database": {"replicas": 0, "backup": {}},
            "migration": {"command": ["/usr/bin/migrate"]}, **more}
    Path("shop.yaml").write_text(json.dumps({"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp",
                                             "metadata": {"name": "shop"}, "spec": spec}))
    shell("kubectl scalableapp deploy -f shop.yaml")


def products(name: str) -> int:
    """As the application's visitors see them."""
    return shell(f"kubectl get --raw /api/v1/namespaces/{NAMESPACE}/services/{name}:80/proxy/products").count('"cents"')


def undo_a_bad_migration() -> None:
    deploy(1)
    before = products("shop")
    shell("kubectl scalableapp backup now shop")
    time.sleep(2)  # times are in whole seconds, and the release has to start after the backup has ended
    deploy(2, jobs=[{"name": "purge", "schedule": "@yearly", "command": ["/usr/bin/migrate"]}])
    assert products("shop") == 1 < before

    moment, = re.findall(r"(\S+Z) +restore/shop:2", shell(FIND[0]))
    outputs = [shell(re.sub(r"--time \S+", f"--time {moment}", line)) for line in RESTORE + SWAP]
    assert f" {before}\n" in outputs[len(RESTORE) - 1]
    assert "release 1 (restore/shop:1) served" in outputs[len(RESTORE)]
    assert products("shop-restored") == before
    restored = json.loads(shell("kubectl get scalableapp shop-restored -o json"))
    assert "jobs" not in restored["spec"] and "migration" in restored["spec"]
    assert "ProgramsOnRestoredData" not in str(restored["status"].get("warnings"))


if not CLUSTER:
    print("SKIP: it loads images into the local cluster")
    sys.exit(77)
with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    for number, sql in MIGRATIONS.items():
        MIGRATION_FILE.write_text(sql)
        subprocess.run([ROOT / "tests/cluster/image", "--strip", "--name", f"restore/shop:{number}", "--entrypoint", "/usr/bin/shop",
                        "--copy", MIGRATION_FILE, "--out", "image.tar", SHOP, MIGRATE], check=True)
        subprocess.run([CLUSTER, "load-image", "image.tar"], check=True)
    shutil.copy(subprocess.check_output([CLUSTER, "kubeconfig"], text=True).strip(), "kubeconfig")
    shell(f"kubectl create namespace {NAMESPACE} && kubectl config set-context --current --namespace {NAMESPACE}")
    try:
        undo_a_bad_migration()
    finally:
        subprocess.run([ROOT / "tests/e2e/support/remove-namespace", NAMESPACE], check=True)
