"""install.py helm|kubectl: installs the operator's manifests on the empty API server of tests/cluster/api-server, and uses them."""
import json
import pathlib
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from typing import Any

TREE = pathlib.Path(__file__).resolve().parents[2]
ABOVE_LIMIT = "`requests` must not be greater than `limits`"
CHAOS_ACCOUNT = "system:serviceaccount:scalableapp-system:scalableapp-chaos"


def attempt(*command: str, text: str = "") -> "subprocess.CompletedProcess[str]":
    return subprocess.run(command, input=text, capture_output=True, text=True, cwd=TREE, check=False)


def run(*command: str, text: str = "") -> str:
    done = attempt(*command, text=text)
    assert done.returncode == 0, f"{' '.join(command)}: {done.stderr}"
    return done.stdout


def refusal(manifests: list[dict[str, Any]]) -> str:
    return attempt("kubectl", "create", "--dry-run=server", "-f", "-", text="\n".join(map(json.dumps, manifests))).stderr


def app(name: str, spec: dict[str, Any], namespace: str = "default") -> dict[str, Any]:
    return {"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": name, "namespace": namespace},
            "spec": spec}


def install(tool: str) -> None:
    # The second time is an upgrade, for which kubectl reads the annotation that it has stored.
    for _ in range(2):
        if tool == "helm":
            run("helm", "upgrade", "--install", "scalableapp", "charts/scalableapp", "-n", "scalableapp-system", "--create-namespace",
                "--set", "chaos.nodeFaults=true,chaos.freeze=true,admission.podTemplatePatch=true,admission.annotations={example.com/}")
        else:
            run("kubectl", "apply", "-f", "crds/", "-f", "charts/plain/operator.yaml")
    run("kubectl", "wait", "--for=condition=Established", "crd", "--all")
    assert len(run("kubectl", "get", "crd", "-o", "name").split()) == len(list(TREE.glob("crds/*.yaml")))


def check_policies_deny() -> None:
    deadline = time.monotonic() + 30  # the API server loads policies asynchronously
    while "not allowed in kube-*" not in (said := refusal([app("shop", {"web": {"image": "shop:1"}}, "kube-system")])):
        assert time.monotonic() < deadline, f"the policy for applications is not in force: {said}"
        time.sleep(0.5)
    run("kubectl", "create", "role", "author", "--verb=create", "--resource=chaosexperiments.scalableapp.dev")
    run("kubectl", "create", "rolebinding", "author", "--role=author", "--user=author")
    said = attempt("kubectl", "create", "--dry-run=server", "--as=author", "-f", "examples/chaos/pod-kill.yaml").stderr
    assert "requires permission to delete pods" in said, said


def check_an_import_keeps_its_application_and_namespace() -> None:
    def set_slot(slot: str | None) -> None:
        run("kubectl", "patch", "scalableapp", "moving", "-n", "imports", "--subresource=status", "--type=merge",
            "-p", json.dumps({"status": {"database": {"import": {"slot": slot}}}}))

    def await_deletion(is_refused: bool) -> None:
        deadline = time.monotonic() + 90  # the API server discovers the kind of a policy's parameters only twice a minute
        for target in (("scalableapp", "moving", "-n", "imports"), ("namespace", "imports")):
            while True:
                said = attempt("kubectl", "delete", *target, "--dry-run=server").stderr
                if "import cancel moving -n imports" in said if is_refused else not said:
                    break
                assert time.monotonic() < deadline, said or f"the deletion of the {target[0]} is allowed"
                time.sleep(0.5)

    def accept_slot(slot: str) -> None:
        run("kubectl", "annotate", "--overwrite", "scalableapp", "moving", "-n", "imports", f"scalableapp.dev/dropped-slot={slot}")

    run("kubectl", "create", "namespace", "imports")
    run("kubectl", "create", "namespace", "beside-imports")
    for name, database in (("moving", {"import": {"secretName": "old"}}), ("staying", {})):
        run("kubectl", "create", "-f", "-", text=json.dumps(app(name, {"web": {"image": "shop:1"}, "database": database}, "imports")))
    set_slot("first")
    await_deletion(is_refused=True)
    run("kubectl", "delete", "namespace", "beside-imports", "--wait=false")
    set_slot(None)
    await_deletion(is_refused=False)
    set_slot("first")
    accept_slot("first")
    await_deletion(is_refused=False)
    set_slot("second")
    await_deletion(is_refused=True)
    accept_slot("second")
    await_deletion(is_refused=False)
    run("kubectl", "delete", "namespace", "imports", "--wait=false")
    set_slot("third")
    await_deletion(is_refused=False)


def check_headers_need_their_secret() -> None:
    run("kubectl", "create", "role", "tester", "--verb=create,delete", "--resource=pods,chaosexperiments,chaosschedules,chaosruns")
    run("kubectl", "create", "role", "reader", "--verb=get", "--resource=secrets", "--resource-name=own")
    for role in ("tester", "reader"):
        run("kubectl", "create", "rolebinding", role, f"--role={role}", "--user=tester")

    def create(user: str, secret: str, *kinds: str) -> str:
        spec = {"app": "shop", "fault": {"type": "PodKill"},
                "load": {"headersFrom": {"secretName": secret, "headers": [{"name": "Cookie", "key": "cookie"}]}}}
        manifests = [{**app("try", {"schedule": "@daily", "experiment": spec} if kind == "ChaosSchedule" else spec), "kind": kind}
                     for kind in kinds]
        return attempt("kubectl", "create", "--dry-run=server", f"--as={user}", "-f", "-",
                       text="\n".join(map(json.dumps, manifests))).stderr

    said = create("tester", "foreign", "ChaosExperiment", "ChaosSchedule", "ChaosRun")
    assert said.count("requires permission to read that Secret") == 3, said
    said = create("tester", "own", "ChaosExperiment", "ChaosSchedule") + create(CHAOS_ACCOUNT, "foreign", "ChaosRun")
    assert not said, said


def check_nobody_gains_a_right_through_chaos() -> None:
    """Uses the roles of check_headers_need_their_secret."""
    run("kubectl", "create", "role", "killer", "--verb=create,delete", "--resource=chaosexperiments,chaosschedules,chaosruns")
    run("kubectl", "create", "role", "deleter", "--verb=delete", "--resource=pods")
    for role in ("killer", "deleter"):
        run("kubectl", "create", "rolebinding", role, f"--role={role}", "--user=killer")

    def refusals(user: str, fields: dict[str, Any]) -> str:
        spec = {"app": "shop", "fault": {"type": "PodKill"}, **fields}
        manifests = [{**app("try", {"schedule": "@daily", "experiment": spec} if kind == "ChaosSchedule" else spec), "kind": kind}
                     for kind in ("ChaosExperiment", "ChaosSchedule", "ChaosRun")]
        text = "\n".join(map(json.dumps, manifests))
        return attempt("kubectl", "create", "--dry-run=server", f"--as={user}", "-f", "-", text=text).stderr

    def journeys(*secrets: str) -> dict[str, Any]:
        return {"load": {"journeys": [{"name": f"j{number}", "secretName": secret, "steps": [{"name": "a", "path": "/"}]}
                                      for number, secret in enumerate(secrets)]}}

    for secrets in (["foreign"], ["own"] * 7 + ["foreign"]):
        said = refusals("tester", journeys(*secrets))
        assert said.count("requires permission to read the Secret foreign") == 3, said
    said = refusals("tester", journeys(*["own"] * 8)) + refusals("killer", {})
    assert not said, said
    assert "at most 8" in refusals("tester", journeys(*["own"] * 8, "foreign"))
    for fields in ({"load": {"overrides": {"labels": [{"name": "team", "value": "blue"}]}}},
                   {"fault": {"type": "Dependency", "dependency": {"name": "Cache", "effect": "Reset"}}}):
        said = refusals("killer", fields)
        assert said.count("require permission to create pods") == 3, said
        said = refusals("tester", fields)
        assert not said, said
    said = refusals("tester", {"load": {"overrides": {"labels": [{"name": "scalableapp.dev/tier", "value": "web"}]}}})
    assert "belong to the operator" in said, said
    assert "unknown field" in refusals("tester", {"load": {"overrides": {"serviceAccountName": "admin"}}})


def check_only_the_injector_is_added() -> None:
    image = run("kubectl", "get", "deployment", "scalableapp-chaos", "-n", "scalableapp-system", "-o",
                "jsonpath={.spec.template.spec.containers[0].image}")
    attempt("kubectl", "create", "serviceaccount", "default")
    run("kubectl", "run", "web", "--image=shop:1", "--labels=scalableapp.dev/app=shop")
    run("kubectl", "run", "other", "--image=shop:1")
    security = {"allowPrivilegeEscalation": False, "runAsNonRoot": True, "capabilities": {"drop": ["ALL"]}}

    def add(name: str, change: dict[str, Any], *flags: str) -> str:
        pod = json.loads(run("kubectl", "get", "pod", name, "-o", "json"))
        containers = pod["spec"].setdefault("ephemeralContainers", [])
        containers.append({"name": f"added-{len(containers)}", "image": image, "command": ["scalableapp-ledger", "freeze"],
                           "args": ["--part=Server"], "securityContext": security, **change})
        return attempt("kubectl", "replace", f"--raw=/api/v1/namespaces/default/pods/{name}/ephemeralcontainers", "-f", "-", *flags,
                       text=json.dumps(pod)).stderr

    assert run("kubectl", "auth", "can-i", "patch", "pods", "--subresource=ephemeralcontainers", f"--as={CHAOS_ACCOUNT}") == "yes\n"
    # kubectl cannot patch this subresource. Admission treats an update alike, and the group only passes RBAC.
    chaos = (f"--as={CHAOS_ACCOUNT}", "--as-group=system:masters")
    said = add("web", {}, *chaos) + add("web", {"image": "debugger:1"}) + add("web", {}, *chaos)
    assert not said, said
    refused: list[tuple[str, dict[str, Any], str]] = [
        ("other", {}, "only pods of a ScalableApp"),
        ("web", {"image": "debugger:1"}, "only the injector"),
        ("web", {"command": ["scalableapp-ledger"]}, "only the injector"),
        ("web", {"env": [{"name": "A", "value": "b"}]}, "no environment variables"),
        ("web", {"securityContext": {**security, "capabilities": {"add": ["NET_ADMIN"]}}}, "no privileges")]
    for name, change, message in refused:
        assert message in (said := add(name, change, *chaos)), f"{change}: {said}"


def check_manifests() -> None:
    for folder in ("examples/stages", "examples/chaos", "examples/regions"):
        run("kubectl", "create", "--dry-run=server", "-f", folder)
    said = attempt("kubectl", "create", "--dry-run=server", "-f", "tests/api/cases/invalid").stderr
    for case in TREE.glob("tests/api/cases/invalid/*.yaml"):
        assert f'/{case.name}"' in said, f"{case.name} was accepted"


def paths_to_owners(schema: dict[str, Any], key: str) -> Iterator[list[str | int]]:
    if "items" in schema:
        yield from ([0, *path] for path in paths_to_owners(schema["items"], key))
    for name, field in schema.get("properties", {}).items():
        if key in field.get("properties", {}):
            yield [name]
        else:
            yield from ([name, *path] for path in paths_to_owners(field, key))


def places_with(key: str) -> list[list[str | int]]:
    """The policy names the tiers itself, so it is tried at every place that the CRD has."""
    crd = json.loads(run("kubectl", "get", "crd", "scalableapps.scalableapp.dev", "-o", "json"))
    paths = list(paths_to_owners(crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"], key))
    assert len(paths) > 10
    return paths


def with_value(path: list[str | int], value: dict[str, Any]) -> dict[str, Any]:
    def containers() -> dict[str, Any]:
        return {"initContainers": [{"name": "prepare", "args": ["x"]}], "sidecars": [{"name": "beside", "args": ["x"]}]}

    spec: dict[str, Any] = {
        "web": {"image": "shop:1", **containers()}, "loadBalancer": {"algorithm": "RoundRobin"},
        "cdn": {"paths": [{"match": "/static/*", "ttlSeconds": 60}]}, "cache": {}, "bucket": {},
        "database": {"pooler": {}, "backup": {}}, "queue": {"queues": [{"name": "orders"}]}, "migration": {"command": ["migrate"]},
        "workers": [{"name": "orders", "args": ["worker"], **containers()}],
        "jobs": [{"name": "sum", "schedule": "@daily", "command": ["x"]}]}
    owner: Any = spec
    for step in path[:-1]:
        owner = owner[step]
    owner[path[-1]] = value
    return app("shop", spec)


def with_resources(path: list[str | int], request: str) -> dict[str, Any]:
    return with_value(path, {"requests": {"cpu": request}, "limits": {"cpu": 2}})


def check_requests_fit_limits_everywhere() -> None:
    paths = places_with("requests")
    said = refusal([with_resources(path, "2000m") for path in paths])
    assert not said, said
    said = refusal([with_resources(path, f"{2001 + number}m") for number, path in enumerate(paths)])
    for number, path in enumerate(paths):
        assert re.search(rf"{ABOVE_LIMIT}.*\(cpu {2001 + number}m > 2\)", said), f"{path}: {said}"


def check_patches_are_forbidden_everywhere() -> None:
    run("helm", "upgrade", "scalableapp", "charts/scalableapp", "-n", "scalableapp-system", "--set", "admission.podTemplatePatch=false")
    patched = [with_value(path, {"podTemplatePatch": {"spec": {}}}) for path in places_with("podTemplatePatch")]
    deadline = time.monotonic() + 30
    while (said := refusal(patched)).count("`podTemplatePatch` is not allowed") != len(patched):
        assert time.monotonic() < deadline, f"not all {len(patched)} are refused: {said}"
        time.sleep(0.5)


if __name__ == "__main__":
    print(run("kubectl", "version"))
    install(sys.argv[1])
    check_policies_deny()
    check_manifests()
    check_requests_fit_limits_everywhere()
    if sys.argv[1] == "helm":
        check_an_import_keeps_its_application_and_namespace()
        check_headers_need_their_secret()
        check_nobody_gains_a_right_through_chaos()
        check_only_the_injector_is_added()
        check_patches_are_forbidden_everywhere()
