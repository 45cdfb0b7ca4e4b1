"""permissions_test.py PLUGIN SHOP MIGRATE MIGRATION_FILE: restricted accounts on the local cluster.

PERMISSIONS=pipeline uses examples/pipeline-role.yaml, and PERMISSIONS=table each row of the table in docs/plugin.md.
"""
import json
import os
import re
from pathlib import Path
from typing import Any

from terminal import ROOT, add_account, run_in_namespace, shell

GROUPS = {"apps": "deployments replicasets statefulsets controllerrevisions", "batch": "cronjobs jobs", "policy": "poddisruptionbudgets",
          "autoscaling": "horizontalpodautoscalers", "networking.k8s.io": "ingresses networkpolicies",
          "rbac.authorization.k8s.io": "roles rolebindings", "scalableapp.dev": "scalableapps"}
SMALL = {"requests": {"cpu": "10m", "memory": "32Mi"}}
WEB = {"image": "shop:1", "replicas": 1, "drainSeconds": 0, "resources": SMALL}
CRASH = {"image": "base:1", "command": ["sh", "-c", "echo error: cannot log in with SMTP_LOGIN=$SMTP_LOGIN; exit 1"]}
SHARED = {"runAsUser": 1000, "envFrom": [{"secretRef": {"name": "shop-keys"}}]}


def write_manifest(spec: dict[str, Any]) -> None:
    Path("shop.yaml").write_text(json.dumps(
        {"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "shop"}, "spec": {**SHARED, **spec}}))


def account_with(name: str, permissions: str) -> str:
    """`permissions` is written as in the table."""
    rules = [{"apiGroups": [next((group for group, plurals in GROUPS.items() if resource in plurals.split()), "")], "resources": [resource],
              "verbs": re.findall(r"\b(get|list|create|patch|delete)\b", part)}
             for part in ["get `scalableapps`", *permissions.split(";")] for resource in re.findall("`(.*?)`", part)]
    Path("role.json").write_text(json.dumps(
        {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": name}, "rules": rules}))
    shell("kubectl create -f role.json")
    add_account(name, "role=" + name)
    return name


def plugin(account: str, words: str, code: int = 0) -> str:
    said = shell(words.replace("sa ", "kubectl scalableapp "), code, account)
    assert "hush" not in said and "(--timeout)" not in said
    return said


def a_pipeline_has_all_that_it_needs() -> None:
    shell(f"kubectl apply -f {ROOT}/examples/pipeline-role.yaml")
    add_account("pipeline", "role=scalableapp-pipeline")
    Path(".env").write_text("SMTP_LOGIN=hush\n")
    said = plugin("pipeline", "sa secret set shop --secret shop-keys --from-file .env")
    spec = {"web": WEB, "loadBalancer": {"exposure": "Ingress", "host": "permissions.example.com"}}
    write_manifest(spec)
    said += plugin("pipeline", "sa deploy -f shop.yaml --timeout 120")
    write_manifest({**spec, "web": {**WEB, **CRASH}})
    crash = plugin("pipeline", "sa deploy -f shop.yaml --timeout 200", code=1)
    assert "change Deployment shop-web" in crash and "cannot log in with SMTP_LOGIN=***" in crash, crash
    # At the moment of a restart, the status has no line of the log.
    plugin("pipeline", "for try in $(seq 30); do sa status shop >said; cat said; grep -qF 'LOGIN=***' said && exit; sleep 1; done; exit 1")
    said += crash + plugin("pipeline", "sa release rollback shop --timeout 120")
    said += plugin("pipeline", "echo other | sa secret set shop SMTP_LOGIN --timeout 120")
    assert "shop is Ready with shop:1" in said.splitlines()[-1] and not re.search("orbidden|not compared|not checked", said)

    blind = account_with("blind", "get and patch `secrets`, `scalableapps`; create, list and patch `deployments`")
    plugin(blind, "echo third | sa secret set shop SMTP_LOGIN --timeout 120")
    write_manifest({**spec, "web": {**WEB, **CRASH}})
    stopped = plugin(blind, "sa deploy -f shop.yaml --timeout 120", code=1).splitlines()[-1]
    assert "the file is applied, but" in stopped and 'cannot list resource "pods"' in stopped
    write_manifest({"web": {**WEB, "replicas": 0}, "deletionPolicy": "Delete"})
    for command, code in (("plan -f shop.yaml --diff", 1), ("deploy -f shop.yaml --timeout 120", 0)):
        preview = plugin(blind, "sa " + command, code)
        assert "its objects are not compared" in preview and "spec.web.replicas: 1 -> 0" in preview and "no object changes" not in preview
        assert re.search("spec.loadBalancer.* -> nothing", preview)


# By the first command of a row. `sql` and `shards` need a sharded database, and enter pods as `backup` does.
COMMANDS = {
    "status": ["sa status shop"],
    "tree": ["sa tree shop", "sa plan -f shop.yaml --diff"],
    "env": ["sa env shop"],
    "logs": ["sa logs shop", "timeout 3 sa logs shop -f; [ $? = 124 ]"],
    "deploy": ["sa deploy -f shop.yaml --image permissions/shop:2 --timeout 200"],
    "release rollback": ["sa release rollback shop --timeout 200"],
    "secret": ["echo other | sa secret set shop OTHER --timeout 200", "sa secret unset shop OTHER --timeout 200"],
    "restart": ["sa restart shop", "sa restart shop --tier cache"],
    "pause": ["sa pause shop", "sa resume shop", "sa maintenance on shop", "sa maintenance off shop", "sa purge shop",
              "sa zone drain shop z1", "sa zone undrain shop z1"],
    "run": ["sa run shop -- migrate"],
    "psql": ["sa psql shop -- -c 'select 1'", "sa redis-cli shop -- ping"],
    "port-forward": ["timeout 5 sa port-forward shop database >forwarded 2>&1; cat forwarded; grep -q 127.0.0.1 forwarded"],
    "queue": ["sa queue list shop"],
    "backup now": ["sa backup now shop", "sa backup list shop"],
    "restore": ["sa restore shop >restored.yaml", "KUBECONFIG=kubeconfig kubectl apply -f restored.yaml", "sa restore shop --swap",
                "KUBECONFIG=kubeconfig kubectl delete -f restored.yaml"],
    "rotate": ["sa rotate shop"]}
# What docs/plugin.md says that a command names, and goes on without.
ADMITTED = "Not checked |has not validated|its objects are not compared|not checked"


def every_row_is_enough() -> None:
    section = (ROOT / "docs/plugin.md").read_text().split("## Permissions")[1].split("\n## ")[0]
    rows = dict(re.findall(r"^\| `(.*?)`.*? \| (.*) \|$", section, re.MULTILINE))
    assert rows.keys() == COMMANDS.keys()
    shell("echo SMTP_LOGIN=hush | kubectl scalableapp secret set shop --secret shop-keys")
    write_manifest({"web": {**WEB, "image": "permissions/shop:1", "replicas": 2}, "zones": [{"name": "z1"}, {"name": "z2"}],
                    "loadBalancer": {"algorithm": "RoundRobin"}, "cdn": {"paths": [{"match": "/a", "ttlSeconds": 1}]},
                    "migration": {"command": ["migrate"]},
                    "database": {"replicas": 0, "backup": {}}, "cache": {"highlyAvailable": False},
                    "queue": {"replicas": 1, "queues": [{"name": "orders"}]}})
    shell("kubectl scalableapp deploy -f shop.yaml")
    failed = []
    for number, (row, permissions) in enumerate(rows.items()):
        account = account_with(f"row-{number}", permissions)
        shell("kubectl wait --for=condition=Ready scalableapp/shop --timeout=300s")
        for command in COMMANDS[row]:
            said = plugin(account, f"({command}) || echo exit code $?")
            if any(re.search("orbidden|may not|could not be read|^exit code", line) and not re.search(ADMITTED, line)
                   for line in said.splitlines()):
                failed.append(command)
    assert not failed, failed


if os.environ["PERMISSIONS"] == "pipeline":
    run_in_namespace("e2e-pipeline", {}, a_pipeline_has_all_that_it_needs)
else:
    migrations = {f"permissions/shop:{release}": f"CREATE TABLE IF NOT EXISTS notes{release} ()" for release in (1, 2)}
    run_in_namespace("e2e-permissions", migrations, every_row_is_enough)
