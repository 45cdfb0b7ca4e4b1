"""restore_test.py PLUGIN SHOP MIGRATE MIGRATION_FILE: undoes a bad migration with the commands of docs/backup.md, on the local cluster."""
import json
import re
import time
from pathlib import Path

from terminal import ROOT, run_in_namespace, shell

NAMESPACE = "e2e-restore-page"
SECTION = (ROOT / "docs/backup.md").read_text().split("## Undo a bad migration or a wrong DELETE\n")[1].split("\n## ")[0]
FIND, RESTORE, SWAP = (block.splitlines() for block in re.findall(r"```sh\n(.*?)```", SECTION, re.DOTALL))
MIGRATIONS = {1: "CREATE TABLE IF NOT EXISTS notes (id int)",
              2: "DELETE FROM product_details; DELETE FROM products WHERE id > 1"}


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


run_in_namespace(NAMESPACE, {f"restore/shop:{release}": sql for release, sql in MIGRATIONS.items()}, undo_a_bad_migration)
