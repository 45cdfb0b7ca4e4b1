"""saas_test.py PLUGIN [STEP...]: grows examples/saas onto shards and into a second region, while its customers work.

With steps, it runs only those, and keeps the namespaces and the customers' model for the next run. The step `remove` deletes them.
"""
import json
import os
import pickle
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

import saas_releases
from saas_client import PASSWORD, Browser, Customers, eventually, expect

ROOT = Path(__file__).resolve().parents[3]
PLUGIN = os.path.abspath(sys.argv[1])
CLUSTER = os.environ.get("CLUSTER", "")
NAMESPACES = {"east": "e2e-saas", "west": "e2e-saas-west"}
NODE_PORTS = {"east": 30080, "west": 30082}  # below the range from which Kubernetes picks free ports
PEER = ("--peer-namespace", NAMESPACES["west"])
MODEL = Path(os.environ.get("E2E_LOGS", ROOT / "build")) / "saas-customers.pickle"


def run(*command: str | Path, text: str = "", code: int = 0, quiet: bool = False) -> str:
    """Returns the standard output, and after an expected failure the errors too."""
    if not quiet:
        print(time.strftime("%T $"), *command, flush=True)
    done = subprocess.run(command, input=text, text=True, capture_output=True, timeout=900)
    if not quiet:
        print(done.stdout[-5000:] + done.stderr[-5000:], flush=True)
    assert done.returncode == code, f"exit code {done.returncode}: {done.stderr[-500:]}"
    return done.stdout + done.stderr if code else done.stdout


def plugin(*words: str, region: str = "east", **options: Any) -> str:
    return run(PLUGIN, "-n", NAMESPACES[region], *words, **options)


def kubectl(*words: str, region: str = "east", **options: Any) -> str:
    return run("kubectl", "-n", NAMESPACES[region], *words, **options)


def read(*words: str, region: str = "east") -> Any:
    return json.loads(kubectl("get", *words, "-o", "json", region=region, quiet=True))


def address(region: str) -> str:
    return read("service", "saas", region=region)["spec"]["clusterIP"]


def await_reasons(region: str = "east", **reasons: str) -> None:
    """Waits until the application is Ready, and these conditions have these reasons."""
    def check() -> None:
        app = read("scalableapp", "saas", region=region)
        expect(app.get("status", {}).get("observedGeneration"), app["metadata"]["generation"])
        found = {one["type"]: one for one in app["status"]["conditions"]}
        assert found["Ready"]["status"] == "True", found["Ready"]
        for name, reason in reasons.items():
            assert found.get(name, {}).get("reason") == reason, found.get(name, name)

    print(time.strftime("%T"), "waiting for", region, reasons, flush=True)
    eventually(f"{region} is ready", check, 420)


def manifest(release: int, clusters: int = 1) -> Any:
    """The release's own manifest, with as few pods as possible."""
    with tempfile.TemporaryDirectory() as folder:
        file = str(saas_releases.unpack(release, folder) / "app.yaml")
        app = json.loads(kubectl("create", "--dry-run=client", "-o", "json", "-f", file, quiet=True))
    del app["metadata"]["namespace"]
    spec = app["spec"]
    spec["web"]["replicas"] = 1
    spec["cache"]["highlyAvailable"] = False
    spec["workers"][0]["scaling"]["maxReplicas"] = 1
    spec["database"] |= {"replicas": 0, "storage": {"sizeGiB": 1}, "tls": {"required": True},
                         "resources": {"requests": {"cpu": "50m", "memory": "64Mi"}, "limits": {"memory": "512Mi"}}}
    if sharding := spec["database"].get("sharding"):
        sharding["clusters"] = clusters
        spec["database"]["pooler"] = {"mode": "Transaction", "replicas": 1, "resources": {"requests": {"cpu": "20m"}}}
    return app


def in_region(region: str) -> Any:
    node = next(one["address"] for one in read("node", "kn1")["status"]["addresses"] if one["type"] == "InternalIP")
    app = manifest(3, clusters=2)
    app["spec"]["geo"] = {
        "region": region, "primary": {"region": "east", "term": 1}, "service": {"type": "NodePort", "nodePort": NODE_PORTS[region]},
        "regions": [{"name": name, "database": f"{node}:{port}", "clusters": [f"{node}:{port + 1}"],
                     "web": f"http://saas.{NAMESPACES[name]}.svc.cluster.local"} for name, port in NODE_PORTS.items()]}
    return app


def deploy(app: Any, region: str = "east") -> None:
    plugin("deploy", "-f", "-", "--timeout", "420", text=json.dumps(app), region=region)


def await_end_of(image: str) -> None:
    eventually(f"no pod runs {image}", lambda: expect(
        [pod["metadata"]["name"] for pod in read("pods")["items"]
         if pod["spec"]["containers"][0]["image"] == image and pod["status"]["phase"] == "Running"], []), 120)


def create_namespace(region: str) -> None:
    kubectl("apply", "-f", "-", region=region, text=json.dumps({"apiVersion": "v1", "kind": "List", "items": [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACES[region]}},
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "saas-keys"},
         "stringData": {"SECRET_KEY": "of-the-test", "DJANGO_SUPERUSER_PASSWORD": PASSWORD}}]}))


def run_nightly_job() -> None:
    name = f"bill-{time.time():.0f}"
    kubectl("create", "job", name, "--from=cronjob/" + read("cronjobs")["items"][0]["metadata"]["name"])
    kubectl("wait", "--for=condition=Complete", "job/" + name, "--timeout=120s")


def expect_sound_shards(customers: Customers, clusters: list[int], region: str = "east") -> None:
    """Each tenant's tickets are in its shard and in no other, and the operator has no warning about shards."""
    await_reasons(region, ShardsPlaced="Placed")
    expect([one["cluster"] for one in read("scalableapp", "saas", region=region)["status"]["sharding"]["shards"]], clusters)
    with customers.paused():
        customers.expect_settled()
        answer = json.loads(plugin("sql", "saas", "--all-shards", "select organization_id, id from saas_ticket", "-o", "json",
                                   region=region, quiet=True))
        expect(sorted((shard["database"], *map(int, row)) for shard in answer["results"] for row in shard["rows"]),
               sorted((f"shard_{one.id % 4}", one.id, ticket["id"]) for one in customers.tenants for ticket in one.page["tickets"]))
    eventually("no warning about shards is left", lambda: expect(
        [one for one in read("scalableapp", "saas", region=region)["status"].get("warnings", [])
         if one["reason"].startswith(("Shard", "Copied"))], []), 90)


def install() -> Customers:
    create_namespace("east")
    deploy(manifest(1))
    await_reasons()
    plugin("run", "saas", "--", "python", "-m", "saas", "createsuperuser", "--noinput", "--username=admin", "--email=admin@example.com")
    return Customers(address("east"))


def check(customers: Customers) -> None:
    customers.bill(run_nightly_job)
    app = manifest(2)
    app["spec"]["web"]["image"] = "saas:1"
    for table in app["spec"]["database"]["sharding"]["tables"]:
        table.pop("uniqueWithinShard", None)
    deploy(app)
    await_reasons(ShardsPlaced="AwaitingSplit")
    customers.verify("the first release through the pooler")
    said = plugin("shards", "check", "saas", code=1)
    for finding in ("saas_ticket has no column organization_id", "saas_invoice_reference_key", "saas_organization_members"):
        assert finding in said, finding
    plugin("shards", "split", "saas", "--yes", code=1)


def route(customers: Customers) -> None:
    deploy(manifest(2))
    await_reasons(ShardsPlaced="AwaitingSplit")
    customers.is_routed = True
    await_end_of("saas:1")
    plugin("shards", "check", "saas", "--forget-statements")
    customers.bill(run_nightly_job)


def split(customers: Customers) -> None:
    plugin("shards", "check", "saas")
    assert "--yes" in plugin("shards", "split", "saas", code=2)
    plugin("shards", "split", "saas", "--yes")
    expect_sound_shards(customers, [0, 0, 0, 0])
    for alias, statement, remedy in (("default", "update saas_ticket set done = true", "DATABASE_SHARD_URL"),
                                     ("shard_1", "select count(*) from saas_organization_members", "DATABASE_URL"),
                                     ("shard_1", "update saas_plan set price = 0", "DATABASE_URL")):
        code = f"from django.db import connections; connections[{alias!r}].cursor().execute({statement!r})"
        assert "with " + remedy in plugin("run", "saas", "--", "python", "-m", "saas", "shell", "-c", code, code=1)


def migrate(customers: Customers) -> None:
    deploy(manifest(3))
    await_end_of("saas:2")
    customers.has_comments = True
    plugin("shards", "check", "saas")
    expect_sound_shards(customers, [0, 0, 0, 0])


def reshard(customers: Customers) -> None:
    deploy(manifest(3, clusters=2))
    expect_sound_shards(customers, [0, 0, 1, 1])
    customers.bill(run_nightly_job)


def add_region(customers: Customers) -> None:
    with customers.interrupted("restarting the only members for `geo`"):
        deploy(in_region("east"))
        await_reasons(RegionsInSync="PeerUnreachable", ShardsPlaced="Placed")
    create_namespace("west")
    kubectl("apply", "-f", "-", region="west", text=plugin("region", "secret", "saas", *PEER, quiet=True))
    kubectl("apply", "-f", "-", region="west", text=json.dumps(in_region("west")))
    await_reasons("west", RegionsInSync="Serving")
    await_reasons(RegionsInSync="Serving")
    Browser("owner0", address("west")).log_in()
    customers.enter_at(address("east"), address("west"))


def switch_over(customers: Customers, region: str) -> None:
    with customers.interrupted(f"the handover to {region}", is_handover=True):
        plugin("region", "switchover", "saas", "--to", region, *PEER)
    for each in NAMESPACES:
        await_reasons(each, RegionsInSync="Serving")


def hand_over(customers: Customers) -> None:
    """The nightly job is due just after the handover has begun."""
    due = (time.time() + 90) // 60 * 60
    schedule = time.strftime("%M %H * * *", time.gmtime(due))
    for region in NAMESPACES:
        kubectl("patch", "scalableapp", "saas", "--type=json", "-p",
                json.dumps([{"op": "replace", "path": "/spec/jobs/0/schedule", "value": schedule}]), region=region)
    eventually("the job has its schedule", lambda: expect(read("cronjobs")["items"][0]["spec"]["schedule"], schedule), 20)
    time.sleep(due - 4 - time.time())
    for tenant in customers.tenants:
        tenant.invoices.append(None)
    switch_over(customers, "west")
    expect_sound_shards(customers, [0, 0, 1, 1], "west")


def hand_back(customers: Customers) -> None:
    switch_over(customers, "east")
    expect_sound_shards(customers, [0, 0, 1, 1])
    customers.bill(run_nightly_job)


STEPS = {step.__name__: step for step in (check, route, split, migrate, reshard, add_region, hand_over, hand_back)}


def test(steps: list[str]) -> None:
    customers = install() if "install" in steps else pickle.loads(MODEL.read_bytes())
    try:
        with customers.working():
            customers.verify("the start")
            for name in (one for one in steps if one in STEPS):
                STEPS[name](customers)
                customers.verify(name)
    except Exception:
        for region in list(NAMESPACES)[:len(customers.addresses)]:
            subprocess.run([PLUGIN, "-n", NAMESPACES[region], "status", "saas"])
            subprocess.run([PLUGIN, "-n", NAMESPACES[region], "logs", "saas"])
        raise
    finally:
        MODEL.write_bytes(pickle.dumps(customers))


def main(steps: list[str]) -> int:
    if unknown := set(steps) - {"install", *STEPS, "remove"}:
        sys.exit(f"{', '.join(unknown)}: the steps are install, {', '.join(STEPS)} and remove")
    if not CLUSTER:
        print("SKIP: it loads images into the local cluster")
        return 77
    if os.environ.get("INSIDE_CLUSTER"):
        test(steps)
        return 0
    if "install" in steps:
        built = subprocess.run([ROOT / "tests/e2e/examples/image", "saas"], stdout=subprocess.PIPE, text=True)
        if built.returncode != 0:
            return built.returncode
        run(CLUSTER, "load-image", built.stdout.strip())
    try:
        if steps == ["remove"]:
            return 0
        # Only a node reaches Services.
        on_node = ["nsenter", "--net=" + run(CLUSTER, "netns", "kn1").strip(), "env", "INSIDE_CLUSTER=1"]
        return subprocess.run([CLUSTER, "exec", "--", *on_node, sys.executable, "-B", os.path.abspath(__file__), PLUGIN, *steps]).returncode
    finally:
        if "remove" in steps:
            MODEL.unlink(missing_ok=True)
            for namespace in NAMESPACES.values():
                subprocess.run([ROOT / "tests/e2e/support/remove-namespace", namespace], check=True)


if __name__ == "__main__":
    sys.exit(main(sys.argv[2:] or ["install", *STEPS, "remove"]))
