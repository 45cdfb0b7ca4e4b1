"""policy_test.py PLUGIN SHOP MIGRATE MIGRATION_FILE: `commonMetadata` under an admission policy that requires a label of every object."""
import json
import re
from pathlib import Path
from typing import Any

from terminal import run_in_namespace, shell

NAMESPACE = "e2e-label-policy"
KINDS = "pods,pvc,services,deployments,statefulsets,jobs,cronjobs,networkpolicies,pdb,serviceaccounts,roles,rolebindings"
SMALL = {"requests": {"cpu": "10m", "memory": "32Mi"}}
SPEC = {"web": {"image": "shop:1", "replicas": 1, "drainSeconds": 0, "resources": SMALL}, "database": {"replicas": 0},
        "cache": {"highlyAvailable": False}, "jobs": [{"name": "nightly", "schedule": "@yearly", "args": ["nothing"]}]}


def require(label: str, resources: list[str]) -> None:
    head = {"apiVersion": "admissionregistration.k8s.io/v1", "metadata": {"name": NAMESPACE}}
    rule = {"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["CREATE"], "resources": resources}
    Path("policy.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [
        {**head, "kind": "ValidatingAdmissionPolicy", "spec": {
            "matchConstraints": {"resourceRules": [{**rule, "scope": "Namespaced"}]},
            "validations": [{"expression": f"'{label}' in object.metadata.?labels.orValue({{}})", "message": f"{label} is required"}]}},
        {**head, "kind": "ValidatingAdmissionPolicyBinding", "spec": {
            "policyName": NAMESPACE, "validationActions": ["Deny"],
            "matchResources": {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": NAMESPACE}}}}}]}))
    shell("kubectl apply -f policy.json")
    shell("for try in $(seq 100); do kubectl run probe --image shop:1 --dry-run=server >said 2>&1; "
          f"grep '{label} is required' said && exit; sleep 0.2; done; exit 1")


def deploy(labels: dict[str, str], code: int = 0, **spec: Any) -> str:
    common = {"commonMetadata": {"labels": [{"name": name, "value": value} for name, value in labels.items()]}} if labels else {}
    Path("shop.yaml").write_text(json.dumps(
        {"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "shop"},
         "spec": {**SPEC, **common, **spec}}))
    return shell("kubectl scalableapp deploy -f shop.yaml --timeout 240", code)


def pods() -> set[str]:
    return set(shell("kubectl get pods -o 'jsonpath={.items[*].metadata.uid}'").split())


def lacking(kinds: str, label: str) -> str:
    return shell(f"kubectl get {kinds} -l 'scalableapp.dev/app=shop,{label}' -o name")


def comply() -> None:
    require("team", ["pods", "persistentvolumeclaims"])
    assert "commonMetadata" in deploy({}, code=1)
    deploy({"team": "blue"})
    assert not lacking(KINDS, "team!=blue")

    before = pods()
    said = deploy({"team": "red", "unit": "web"})
    assert "restarts" not in said and "kubectl label secrets" in said
    assert not lacking(KINDS, "team!=red") and pods() == before

    require("unit", ["pods", "persistentvolumeclaims"])
    deploy({"team": "red", "unit": "web"}, code=1, database={"replicas": 1})
    assert before <= pods(), "a refused PVC has restarted a pod"
    remedy, = re.findall("kubectl .* --cascade=orphan", shell("kubectl scalableapp status shop || true"))
    shell(remedy)
    shell("kubectl wait --for=condition=Ready scalableapp/shop --timeout=300s")

    require("team", KINDS.replace("pvc", "persistentvolumeclaims").replace("pdb", "poddisruptionbudgets").split(",")
            + ["secrets", "configmaps", "controllerrevisions", "replicasets"])
    shell("sed 's/\"name\": \"shop\"/\"name\": \"other\"/; s/\"replicas\": 1}/\"replicas\": 0}/' shop.yaml | "
          "kubectl scalableapp deploy -f - --timeout 240")


def test() -> None:
    try:
        comply()
    finally:
        shell("kubectl delete -f policy.json")


run_in_namespace(NAMESPACE, {}, test)
