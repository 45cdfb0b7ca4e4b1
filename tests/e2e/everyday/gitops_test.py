"""gitops_test.py PLUGIN SHOP MIGRATE MIGRATION_FILE: follows docs/gitops.md under a real Argo CD with self-heal."""
import re
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import]

from argo_cd import argo_cd, argocd_program, await_output, follow_repository
from terminal import ROOT, run_in_namespace, shell

NAMESPACE = "e2e-gitops"
PAGE = (ROOT / "docs/gitops.md").read_text()
PROGRAM = argocd_program()
SMALL = {"requests": {"cpu": "10m", "memory": "32Mi"}}


def section(title: str) -> str:
    return PAGE.split(f"\n## {title}\n")[1].split("\n## ")[0]


def follow(title: str, block: int = 0) -> str:
    return "".join(shell("cd site; " + line) for line in re.findall(r"```sh\n(.*?)```", section(title), re.DOTALL)[block].splitlines())


def commit(settings: str, image: str = "shop:1", **spec: Any) -> None:
    web = {"image": image, "replicas": 1, "drainSeconds": 0, "resources": SMALL, **spec.pop("web", {})}
    documents = {
        "shop": {"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "shop"},
                 "spec": {"web": web, "envFrom": [{"configMapRef": {"name": settings}}], "database": {"replicas": 0, "backup": {}},
                          "loadBalancer": {"exposure": "Ingress", "host": "gitops.example.com"}, **spec}},
        "settings": {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": settings}},
        "later": {"apiVersion": "v1", "kind": "ConfigMap",
                  "metadata": {"name": "later", "annotations": {"argocd.argoproj.io/sync-wave": "1"}}}}
    for name, document in documents.items():
        Path(f"site/{name}.yaml").write_text(yaml.safe_dump(document))
    shell("cd site; git add -A && git commit -qm Change && git push -q origin main")


def await_argo(state: str) -> None:
    head = shell("git -C site rev-parse HEAD").strip()
    await_output("kubectl get application site -o 'jsonpath={.status.sync.revision} {.status.sync.status} {.status.health.status}'",
                 f"{head} {state}")


def warnings(name: str) -> str:
    return f"kubectl get scalableapp {name} -o 'jsonpath=warnings:{{.status.warnings[?(@.tier==\"%s\")].reason}}:'"


def a_wave_waits_for_health(url: str) -> None:
    commit("first")
    follow_repository(url, NAMESPACE, [])
    await_output("kubectl get configmap later", "AGE")
    assert shell("""kubectl get scalableapp shop -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}'""") == "True"
    await_argo("Synced Healthy")


def a_rollback_is_a_commit() -> None:
    commit("first", "gitops/shop:2")
    shell("kubectl scalableapp deploy shop --image gitops/shop:2")
    undone = shell("kubectl scalableapp release rollback shop --timeout 120 || true")
    assert "Argo CD deploys" in undone and 'For the manifest: `web.image: "shop:1"`' in undone
    shell("kubectl scalableapp deploy shop --image gitops/shop:2")
    assert "shop is Ready with shop:1" in follow("Roll back")
    await_argo("Synced Healthy")
    assert "Argo CD deploys shop" in shell("kubectl scalableapp deploy -f site/shop.yaml")


def pruning_is_reported_or_deferred(url: str) -> None:
    failing = {"migration": {"command": ["missing-program"]}}
    commit("second", **failing)
    await_output(warnings("shop") % "web", "ConfigMapMissing")
    assert "first" in shell("kubectl scalableapp check shop | grep ConfigMap", code=1)
    assert "PruneLast=true" in section("Pruning")
    commit("first")
    shell("kubectl patch application site --type=merge -p '{\"operation\": null}'")
    await_argo("Synced Healthy")
    assert "ConfigMapMissing" not in shell(warnings("shop") % "web")
    follow_repository(url, NAMESPACE, ["PruneLast=true"])
    commit("second", **failing)
    await_argo("OutOfSync Degraded")
    shell("kubectl get configmap first")
    commit("first")
    shell("kubectl patch application site --type=merge -p '{\"operation\": null}'")
    await_argo("Synced Healthy")


def a_restore_leaves_one_application_behind_the_host() -> None:
    shell("kubectl scalableapp psql shop --as-app -- -c 'create table notes as select 42'")
    shell("kubectl wait --for=condition=BackupReady scalableapp/shop --timeout=300s && kubectl scalableapp backup now shop")
    follow("Restore")
    assert "Argo CD deploys shop" in follow("Restore", 1)
    shell("kubectl wait --for=create ingress/shop-restored --timeout=120s && kubectl scalableapp deploy shop-restored --image shop:1")
    await_argo("Synced Healthy")
    assert shell("kubectl get ingresses -o name").split() == ["ingress.networking.k8s.io/shop-restored"]
    assert "42" in shell("kubectl scalableapp psql shop-restored -- -c 'table notes'")

    shell("git -C site show HEAD~2:shop.yaml >original.yaml")
    assert "shop-restored has the host gitops.example.com too" in shell("kubectl scalableapp plan -f original.yaml --diff")
    commit("first")  # as if the original had been started again
    for name in ("shop", "shop-restored"):
        await_output(warnings(name) % "exposure", "HostShared")
    assert "gitops.example.com" in shell("kubectl scalableapp check | grep -A1 HostShared", code=1)
    shell("kubectl annotate scalableapp shop scalableapp.dev/shared-host=true")
    await_output(warnings("shop-restored") % "exposure", "warnings::")


def follow_the_page() -> None:
    shell("git init -q --bare -b main origin && git clone -q origin site && cd site && git checkout -qb main && "
          "git config user.name test && git config user.email test@example.com && git config push.default current")
    url = f"file://{Path.cwd()}/origin"
    settings, = re.findall(r"```yaml\n(.*?)```", section("Health and waves"), re.DOTALL)
    with argo_cd(PROGRAM, NAMESPACE, yaml.safe_load(settings)["data"]):
        a_wave_waits_for_health(url)
        a_rollback_is_a_commit()
        pruning_is_reported_or_deferred(url)
        a_restore_leaves_one_application_behind_the_host()


run_in_namespace(NAMESPACE, {"gitops/shop:2": "SELECT 2"}, follow_the_page)
