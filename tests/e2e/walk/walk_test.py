"""walk_test.py PLUGIN SEED [EDITS]: random edits of one application on the local cluster, under the ledger and a visitor.

An edit may arrive before the previous one has settled. In place of EDITS, words such as `maintenance cdn cdn+pooler` name the
features to switch, one word after the other. tests/plan/model has the same walk on a simulated cluster, with every field.
"""
import copy
import http.client
import json
import os
import random
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
PLUGIN, SEED = os.path.abspath(sys.argv[1]), int(sys.argv[2])
CLUSTER = os.environ.get("CLUSTER", "")
NAMESPACE = f"e2e-walk-{SEED}"
SMALL = {"requests": {"cpu": "50m", "memory": "32Mi"}}
FIRST_SPEC = {"web": {"image": os.environ.get("SHOP_IMAGE", "shop:1"), "replicas": 2, "drainSeconds": 2, "resources": SMALL},
              "database": {"replicas": 0, "storage": {"sizeGiB": 1}}}
# Each is a merge patch that an edit adds or takes away.
FEATURES = {
    "balancer": {"loadBalancer": {"algorithm": "LeastConnections"}},
    "bulkhead": {"resilience": {"bulkhead": {"maxConcurrentRequests": 16}}},
    "cdn": {"cdn": {"replicasPerZone": 1, "paths": [{"match": "/static/*", "ttlSeconds": 60}]}},
    "zones": {"zones": [{"name": "z1"}, {"name": "z2"}]},
    "autoscaling": {"web": {"replicas": None, "autoscaling": {"minReplicas": 2, "maxReplicas": 3}}},
    "migration": {"migration": {"args": ["migrate"]}},
    "variable": {"env": [{"name": "GREETING", "value": "hello"}]},
    "timeouts": {"libpqTimeouts": True},
    "canary": {"web": {"canary": {"seconds": 30}}},
    "port": {"web": {"port": 9090, "env": [{"name": "PORT", "value": "9090"}]}},
    "maintenance": {"maintenance": {"enabled": True}},
    "pooler": {"database": {"pooler": {"mode": "Transaction", "replicas": 1}}},
    "standby": {"database": {"replicas": 1}},
    "cache": {"cache": {"purpose": "Cache", "highlyAvailable": False}},
}
# These start or restart a server, and the manual tells clients to reconnect and retry.
MAY_FAIL_REQUESTS = {"pooler", "standby", "cache"}
COMPARED_KINDS = ["Deployment", "StatefulSet", "Service", "PodDisruptionBudget", "HorizontalPodAutoscaler", "NetworkPolicy"]


def kubectl(*words: str, text: str | None = None) -> str:
    return subprocess.run([CLUSTER, "kubectl", "-n", NAMESPACE, *words], input=text, text=True, stdout=subprocess.PIPE,
                          check=True, timeout=120).stdout


def merge(into: dict, patch: dict) -> dict:
    for key, value in patch.items():
        if value is None:
            into.pop(key, None)
        elif isinstance(value, dict):
            merge(into.setdefault(key, {}), value)
        else:
            into[key] = value
    return into


def manifest(features: set[str]) -> str:
    spec = copy.deepcopy(FIRST_SPEC)
    for name in sorted(features):
        merge(spec, FEATURES[name])
    return json.dumps({"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "shop"}, "spec": spec})


def wait_until(what: str, seconds: int, obstacle: Callable[[], object]) -> None:
    """`obstacle` returns what is still in the way, or nothing."""
    end = time.monotonic() + seconds
    while found := obstacle():
        assert time.monotonic() < end, f"not within {seconds} s: {what}: {found}\n{kubectl('get', 'pods')}"
        time.sleep(1.5)


def why_not_ready() -> object:
    app = json.loads(kubectl("get", "scalableapp", "shop", "-o", "json"))
    ready = next((one for one in app.get("status", {}).get("conditions", []) if one["type"] == "Ready"), {"status": "missing"})
    return None if ready["status"] == "True" and ready["observedGeneration"] == app["metadata"]["generation"] else ready


def outline(objects: list[dict]) -> set[str]:
    """Each object, with what its pods run and where its requests go."""
    facts = set()
    for one in objects:
        if one["kind"] not in COMPARED_KINDS or "deletionTimestamp" in one["metadata"]:
            continue
        name = f"{one['kind']}/{one['metadata']['name']}"
        facts.add(name)
        for container in one["spec"].get("template", {}).get("spec", {}).get("containers", []):
            facts |= {f"{name} {container['name']} {variable['name']} {variable.get('valueFrom', {}).get('secretKeyRef', {}).get('name')}"
                      for variable in container.get("env", [])}
        if one["kind"] == "Service":
            facts.add(f"{name} leads to {one['spec'].get('selector', {}).get('scalableapp.dev/tier')}")
    return facts


def differences_from_fresh(features: set[str]) -> set[str]:
    planned = subprocess.run([PLUGIN, "plan", "-f", "-", "-o", "json"], input=manifest(features), text=True,
                             capture_output=True, check=True)
    present = kubectl("get", ",".join(COMPARED_KINDS), "-o", "json")
    return outline(json.loads(planned.stdout)["items"]) ^ outline(json.loads(present)["items"])


class Visitor(threading.Thread):
    """Places four orders a second, each over a new connection."""

    def __init__(self, address: str) -> None:
        super().__init__(daemon=True)
        self.address = address
        self.answers: list[int | str] = []
        self.acknowledged: list[str] = []

    def run(self) -> None:
        while True:
            key = f"walk{len(self.answers):08}"
            connection = http.client.HTTPConnection(self.address, 80, timeout=15)
            try:
                connection.request("POST", "/orders", f"product=3&quantity=1&name=walk&key={key}",
                                   {"Content-Type": "application/x-www-form-urlencoded"})
                self.answers.append(connection.getresponse().status)
            except (OSError, http.client.HTTPException) as error:
                self.answers.append(type(error).__name__)
            connection.close()
            if self.answers[-1] == 201:
                self.acknowledged.append(key)
            time.sleep(0.25)


def start_ledger() -> None:
    login = {"name": "DATABASE_URL", "valueFrom": {"secretKeyRef": {"name": "shop-database", "key": "uri"}}}
    container = {"name": "ledger", "image": os.environ["OPERATOR_IMAGE"], "imagePullPolicy": "IfNotPresent", "env": [login],
                 "command": ["scalableapp-ledger", "--writes-per-second=5", "--duration-seconds=3600"],
                 "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}}
    kubectl("apply", "-f", "-", text=json.dumps({
        "apiVersion": "v1", "kind": "Pod", "metadata": {"name": "ledger", "labels": {"scalableapp.dev/app": "shop"}},
        "spec": {"restartPolicy": "Never", "terminationGracePeriodSeconds": 1, "automountServiceAccountToken": False,
                 "securityContext": {"runAsNonRoot": True, "runAsUser": 999, "seccompProfile": {"type": "RuntimeDefault"}},
                 "containers": [container]}}))
    kubectl("wait", "--for=condition=Ready", "pod/ledger", "--timeout=90s")


def ledger_accounts() -> list[dict]:
    lines = [json.loads(line) for line in kubectl("logs", "ledger").splitlines() if line.startswith("{")]
    return [line for line in lines if "readBack" in line and "lost" in line]


def expect_nothing_lost(visitor: Visitor) -> None:
    orders = set(visitor.acknowledged)
    earlier = len(ledger_accounts())
    wait_until("the ledger reads its records back", 60, lambda: len(ledger_accounts()) < earlier + 2)
    account = ledger_accounts()[-1]
    psql = [CLUSTER, "exec", "--", PLUGIN, "-n", NAMESPACE, "psql", "shop", "--", "-XAtqc"]
    stored = subprocess.check_output([*psql, "SELECT key FROM orders"], stdin=subprocess.DEVNULL, text=True, timeout=60)
    lost = orders - set(stored.split())
    print(f"lost: {len(lost)} of {len(orders)} orders, {account['lost']} of {account['acknowledged']} records of the ledger")
    assert orders and not lost and account["acknowledged"] > 0 and account["lost"] == 0


def rounds(draw: random.Random) -> Iterator[list[str]]:
    """The features that are switched until the next rest."""
    words = sys.argv[3:] or ["8"]
    if not words[0].isdigit():
        yield from (word.split("+") for word in words)
        return
    # With few features, their edits meet more often, and some are taken back.
    features, left = draw.sample(sorted(FEATURES), 6), int(words[0])
    while left > 0:
        count = min(left, draw.choice([1, 2, 3]))
        left -= count
        yield [draw.choice(features) for _ in range(count)]


def faults_in_answers(answers: Counter, switched: list[str], was_closed: bool) -> list[str]:
    if was_closed and "maintenance" not in switched:
        expected = {503}
    else:
        expected = {201, 503} if "maintenance" in switched else {201}
    excused = MAY_FAIL_REQUESTS.intersection(switched)
    return [f"{' '.join(switched)}: {count} requests got {answer}" for answer, count in answers.items()
            if answer not in expected and (answer == 201 or not excused)]


def expect_steady_answers(visitor: Visitor, closed: bool) -> None:
    """At rest every request gets the same answer, also after an edit that may fail requests."""
    begin, expected = len(visitor.answers) + 1, 503 if closed else 201  # one request may be under way
    # Proxies that drain may still send the page, or finish a request.
    wait_until(f"twelve answers of {expected} in a row", 60,
               lambda: None if (last := visitor.answers[begin:][-12:]) == [expected] * 12 else last or "no answer")
    assert not closed or 201 not in visitor.answers[begin:], "an order was taken in maintenance"


def walk() -> None:
    draw, features, faults = random.Random(SEED), set(), []
    kubectl("apply", "-f", "-", text=manifest(features))
    wait_until("Ready", 180, why_not_ready)
    start_ledger()
    visitor = Visitor(kubectl("get", "service", "shop", "-o", "jsonpath={.spec.clusterIP}"))
    visitor.start()
    wait_until("the first order", 30, lambda: not visitor.acknowledged)
    first = len(visitor.answers)
    for switched in rounds(draw):
        began, was_closed = time.monotonic(), "maintenance" in features
        for name in switched:
            features ^= {name}
            kubectl("apply", "-f", "-", text=manifest(features))
            time.sleep(draw.uniform(1, 5))
        wait_until("Ready", 240, why_not_ready)
        wait_until("the objects of a fresh application", 90, lambda: differences_from_fresh(features))
        expect_steady_answers(visitor, closed="maintenance" in features)
        answers = Counter(visitor.answers[first:])
        first += answers.total()
        print(f"{' '.join(switched)}: {time.monotonic() - began:.0f} s, answers {dict(answers)}, now {sorted(features)}", flush=True)
        faults += faults_in_answers(answers, switched, was_closed)
    expect_nothing_lost(visitor)
    assert not faults, f"seed {SEED}: {faults}"


if not CLUSTER:
    print("SKIP: its visitor runs in the network of a node of the local cluster")
    sys.exit(77)
if "WALK_ON_NODE" not in os.environ:
    network = subprocess.check_output([CLUSTER, "netns", "kn1"], text=True).strip()
    os.execvpe("nsenter", ["nsenter", f"--net={network}", sys.executable, "-B", *sys.argv], {**os.environ, "WALK_ON_NODE": "1"})
kubectl("create", "namespace", NAMESPACE)
try:
    walk()
finally:
    subprocess.run([ROOT / "tests/e2e/support/remove-namespace", NAMESPACE], check=True)
