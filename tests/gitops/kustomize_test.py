"""kustomize_test.py PLUGIN: with charts/kustomize, the real Kustomize treats our kinds and the plain installation like its own."""
import json
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import]

ROOT = Path(__file__).resolve().parents[2]
Json = dict[str, Any]
KINDS = ["scalableapps", "chaosexperiments", "chaosschedules"]
# By the end of a field's path. The component goes by descriptions, so the two check each other.
REFERENCES = {r"[sS]ecretName|(secretRef|secretKeyRef|imagePullSecrets)/name": "Secret",
              r"(configMap|configMapRef|configMapKeyRef)/name": "ConfigMap", r"claimName": "PersistentVolumeClaim",
              r"serviceAccountName": "ServiceAccount", r"storageClassName": "StorageClass", r"/app|/application": "ScalableApp"}
API_VERSIONS = {"StorageClass": "storage.k8s.io/v1", "ScalableApp": "scalableapp.dev/v1alpha1"}

found = subprocess.run([ROOT / "tests/gitops/tools", "kustomize"], stdout=subprocess.PIPE, text=True)
if found.returncode:
    sys.exit(found.returncode)
KUSTOMIZE = found.stdout.strip()


def build(base: list[Json], overlay: Json) -> list[Json]:
    with tempfile.TemporaryDirectory() as work:
        shutil.copytree(ROOT / "charts/kustomize", Path(work, "scalableapp"))
        shutil.copytree(ROOT / "charts", Path(work, "charts"))
        for folder, content in (("base", {"resources": ["all.yaml"]}),
                                ("overlay", {"resources": ["../base"], "components": ["../scalableapp"], **overlay})):
            Path(work, folder).mkdir()
            Path(work, folder, "kustomization.yaml").write_text(json.dumps(content))
        Path(work, "base/all.yaml").write_text(yaml.safe_dump_all(base))
        return list(yaml.safe_load_all(subprocess.check_output([KUSTOMIZE, "build", Path(work, "overlay")])))


def resource(kind: str, name: str, **rest: Any) -> Json:
    version = API_VERSIONS.get(kind, "scalableapp.dev/v1alpha1" if kind.startswith("Chaos") else "v1")
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **rest}


def specs() -> Iterator[tuple[str, Json]]:
    for plural in KINDS:
        definition = yaml.safe_load((ROOT / f"crds/{plural}.yaml").read_text())["spec"]
        yield definition["names"]["kind"], definition["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]


def filled(schema: Json, path: str, text: str, keyed_only: bool = False) -> Any:
    """Every text field has `text`, and every list one item."""
    if "items" in schema:
        if keyed_only and "x-kubernetes-list-map-keys" not in schema:
            return None
        return [filled(schema["items"], path, text, keyed_only)]
    if "properties" in schema:
        fields = {name: filled(field, f"{path}/{name}", text, keyed_only) for name, field in schema["properties"].items()}
        return {name: value for name, value in fields.items() if value}
    return text if schema.get("type") == "string" else None


def leaves(value: Any, path: str = "") -> Iterator[tuple[str, Any]]:
    if isinstance(value, (dict, list)):
        for key, item in value.items() if isinstance(value, dict) else ((None, item) for item in value):
            yield from leaves(item, f"{path}/{key}" if key else path)
    else:
        yield path, value


def changed_paths(built: list[Json], name: str, text: str) -> set[str]:
    spec, = (one["spec"] for one in built if one["metadata"]["name"].endswith(name))
    return {path for path, value in leaves(spec) if value != text}


def every_image_and_no_other_text_is_replaced() -> None:
    for kind, schema in specs():
        spec = filled(schema, "", "old:1")
        built = build([resource(kind, "ours", spec=spec)], {"images": [{"name": "old", "newTag": "2"}]})
        assert changed_paths(built, "ours", "old:1") == {path for path, _ in leaves(spec) if path.lower().endswith("image")}


def every_reference_follows_its_object() -> None:
    for kind, schema in specs():
        spec = filled(schema, "", "other")
        for pattern, referred in REFERENCES.items():
            built = build([resource(kind, "ours", spec=spec), resource(referred, "other")], {"namePrefix": "test-"})
            expected = {path for path, _ in leaves(spec) if re.search(f"({pattern})$", path)}
            assert changed_paths(built, "ours", "other") == expected, (kind, referred, changed_paths(built, "ours", "other") ^ expected)


def keyed_lists(schema: Json, value: Any, path: str = "") -> Iterator[tuple[str, str, list[Json]]]:
    """Descends only into the item that base and patch share."""
    if "x-kubernetes-list-map-keys" in schema:
        key, = schema["x-kubernetes-list-map-keys"]
        yield path, key, value
        yield from keyed_lists(schema["items"], next(item for item in value if item[key] == "both"), path)
    for name, field in schema.get("properties", {}).items():
        if name in value:
            yield from keyed_lists(field, value[name], f"{path}/{name}")


def a_patch_keeps_the_other_items_of_every_keyed_list() -> None:
    for kind, schema in specs():
        base, patch = (filled(schema, "", "both", keyed_only=True) for _ in range(2))
        lists = list(keyed_lists(schema, base))
        assert lists
        for _, key, items in lists:
            items.append({key: "only-in-base"})
        built, = build([resource(kind, "ours", spec=base)], {"patches": [{"patch": json.dumps(resource(kind, "ours", spec=patch))}]})
        assert {path: [item[key] for item in items] for path, key, items in keyed_lists(schema, built["spec"])} == {
            path: ["both", "only-in-base"] for path, _, _ in lists}


def pod_templates_still_merge() -> None:
    def both(containers: list[Json]) -> list[Json]:
        pod = {"spec": {"containers": containers}}
        return [resource("Deployment", "other", apiVersion="apps/v1", spec={"template": pod}),
                resource("ScalableApp", "shop", spec={"web": {"overrides": {"podTemplatePatch": pod}}})]
    patches = [{"patch": json.dumps(one)} for one in both([{"name": "a", "tty": True}])]
    built = build(both([{"name": "a"}, {"name": "b"}]), {"patches": patches})
    assert built == both([{"name": "a", "tty": True}, {"name": "b"}]), built


def the_overlay_of_the_manual_works() -> None:
    overlay, = re.findall(r"configuration of Kustomize -->\n```yaml\n(.*?)```", (ROOT / "docs/gitops.md").read_text(), re.DOTALL)
    workers = [{"name": name, "queue": name, "args": [name]} for name in ("orders", "mail")]
    settings, shop = build([resource("ScalableApp", "shop", spec={
        "envFrom": [{"configMapRef": {"name": "settings"}}], "web": {"image": "shop:1"}, "workers": workers,
        "queue": {"queues": [{"name": "orders"}, {"name": "mail"}]}})], yaml.safe_load(overlay))
    assert shop["spec"]["web"]["image"] == "shop:2" and shop["spec"]["workers"] == [{**workers[0], "replicas": 5}, workers[1]]
    assert shop["spec"]["envFrom"][0]["configMapRef"]["name"] == settings["metadata"]["name"] != "settings"
    subprocess.run([sys.argv[1], "plan", "-f", "-"], input=yaml.safe_dump_all([settings, shop]), text=True, check=True,
                   stdout=subprocess.DEVNULL)


def the_plain_installation_gets_every_image() -> None:
    names = [f"scalableapp-{name}" for name in ("operator", "patroni", "bucket")]
    built = build([], {"resources": ["../charts"], "components": [],
                       "images": [{"name": name, "newName": f"registry.example/{name}", "newTag": "9"} for name in names]})
    assert sum(one["kind"] == "CustomResourceDefinition" for one in built) == len(list(ROOT.glob("crds/*.yaml")))
    flags = {}
    for pod in (one["spec"]["template"] for one in built if one["kind"] == "Deployment"):
        container, = pod["spec"]["containers"]
        assert container["image"] == "registry.example/scalableapp-operator:9"
        fields = {variable["name"]: variable["valueFrom"]["fieldRef"]["fieldPath"] for variable in container["env"]}
        for flag, variable in re.findall(r"--(\w+)-image=(\S+)", " ".join(container["args"])):
            flags[flag] = pod["metadata"]["annotations"][fields[variable[2:-1]].split("'")[1]]
    assert flags == dict(zip(("probe", "patroni", "bucket"), (f"registry.example/{name}:9" for name in names))), flags


for test in (every_image_and_no_other_text_is_replaced, every_reference_follows_its_object,
             a_patch_keeps_the_other_items_of_every_keyed_list, pod_templates_still_merge, the_overlay_of_the_manual_works,
             the_plain_installation_gets_every_image):
    test()
    print("passed", test.__name__)
