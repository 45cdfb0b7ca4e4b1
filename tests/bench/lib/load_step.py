"""The measurement of tests/bench/autoscaling. It runs in the network namespace of a node.

    load_step.py WORKLOAD...
"""
import asyncio
import dataclasses
import json
import random
import subprocess
import sys
import time
from typing import Any

CLUSTER = "tests/cluster/cluster"
MAX_PODS = 12
# The operator needs 14 s of earlier rates, and an HPA two CPU samples.
QUIET_SECONDS = 35
LONGEST_SECONDS = 90
CLIENT_TIMEOUT = 2
SLOW_SECONDS = 1

# Four processes that serve one request at a time, like gunicorn's sync workers. A request takes 2 ms of CPU and waits for 250 ms.
BLOCKING_SERVER = r"""
use Socket; use Time::HiRes qw(clock_gettime CLOCK_PROCESS_CPUTIME_ID sleep);
$SIG{PIPE} = 'IGNORE'; $SIG{TERM} = sub { exit 0 };
socket(my $listener, PF_INET, SOCK_STREAM, 0) or die $!;
bind($listener, sockaddr_in(8080, INADDR_ANY)) or die $!;
listen($listener, 1024);
for (1 .. 3) { last unless fork }
while (accept(my $client, $listener)) {
    my $request = <$client>;
    while (<$client>) { last if /^\r?$/ }
    if ($request =~ m{ /wait }) {
        my $until = clock_gettime(CLOCK_PROCESS_CPUTIME_ID) + 0.002;
        1 while clock_gettime(CLOCK_PROCESS_CPUTIME_ID) < $until;
        sleep 0.25;
    }
    print $client "HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n";
}
"""


@dataclasses.dataclass(frozen=True)
class Workload:
    container: dict[str, Any]
    path: str
    rate_before: float
    rate_after: float
    enough_pods: int


def workload_named(name: str) -> Workload:
    if name == "computes":  # a pod serves about 8 requests a second
        resources = {"requests": {"cpu": "40m"}, "limits": {"cpu": "50m"}}
        return Workload({"image": "shop:1", "resources": resources}, "/burn?ms=5", 4, 40, 5)
    images = dict(line.split() for line in subprocess.check_output([CLUSTER, "images"], text=True).splitlines())
    container = {"image": images["postgres"], "command": ["perl", "-e", BLOCKING_SERVER], "resources": {"requests": {"cpu": "30m"}}}
    return Workload(container, "/wait", 10, 100, 7)  # a pod serves 16 requests a second


def scalable_app(load: Workload) -> list[dict[str, Any]]:
    scaling = {"minReplicas": 2, "maxReplicas": MAX_PODS, "targetConcurrentRequests": 3}
    return [{"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "app"},
             "spec": {"runAsUser": 999, "web": {**load.container, "autoscaling": scaling},
                      "loadBalancer": {"algorithm": "LeastConnections"},
                      "resilience": {"bulkhead": {"maxConcurrentRequests": 8, "maxWaitMilliseconds": 500}}}}]


def plain_objects(load: Workload) -> list[dict[str, Any]]:
    """The TCP probe favours the HPA: overloaded pods stay ready, so their CPU counts."""
    labels = {"app": "plain"}
    container = {**load.container, "name": "web", "readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 1}}
    pod = {"containers": [container], "terminationGracePeriodSeconds": 1}
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "plain-web"}
    cpu = {"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 70}}}
    return [{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "plain-web"},
             "spec": {"replicas": 2, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}},
            {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "plain"},
             "spec": {"selector": labels, "ports": [{"port": 80, "targetPort": 8080}]}},
            {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "plain-web"},
             "spec": {"scaleTargetRef": target, "minReplicas": 2, "maxReplicas": MAX_PODS, "metrics": [cpu]}}]


class Namespace:
    def __init__(self, name: str) -> None:
        self.name = name
        self.command = [CLUSTER, "kubectl", "-n", name]

    def kubectl(self, *arguments: str, stdin: str = "") -> str:
        return subprocess.run([*self.command, *arguments], input=stdin, text=True, stdout=subprocess.PIPE, check=True).stdout

    async def watch(self, kind: str, template: str, lines: list[tuple[float, list[str]]]) -> None:
        """Adds the words of each change to `lines`, with the time at which they arrived."""
        process = await asyncio.create_subprocess_exec(*self.command, "get", kind, "--watch", "-o", f"jsonpath={template}{{'\\n'}}",
                                                       stdout=subprocess.PIPE)
        assert process.stdout
        try:
            async for line in process.stdout:
                lines.append((time.monotonic(), line.decode().split()))
        finally:
            process.terminate()
            await process.wait()


@dataclasses.dataclass
class Arm:
    """One of the two applications, and what was seen of it."""
    name: str
    address: str
    step_at: float = 0
    bad_requests: list[float] = dataclasses.field(default_factory=list)  # when each was sent


class Trial:
    def __init__(self, load: Workload) -> None:
        self.load = load
        self.deployments: list[tuple[float, list[str]]] = []
        self.pods: list[tuple[float, list[str]]] = []

    def asked_at(self, arm: Arm, count: int) -> float | None:
        return next((at for at, words in self.deployments if words[0] == f"{arm.name}-web" and int(words[1]) >= count), None)

    def pods_at(self, arm: Arm, word: str = "") -> float | None:
        """When enough pods existed, and had shown that word: a phase, or `True` for ready."""
        names = set()
        for at, words in self.pods:
            if words[0].startswith(f"{arm.name}-web-") and (not word or word in words[1:]):
                names.add(words[0])
                if len(names) >= self.load.enough_pods:
                    return at
        return None

    async def request(self, arm: Arm) -> None:
        sent = time.monotonic()
        try:
            async with asyncio.timeout(CLIENT_TIMEOUT):
                reader, writer = await asyncio.open_connection(arm.address, 80)
                try:
                    writer.write(f"GET {self.load.path} HTTP/1.1\r\nHost: bench\r\nConnection: close\r\n\r\n".encode())
                    succeeded = (await reader.readline()).split()[1:2] == [b"200"]
                finally:
                    writer.close()
        except OSError:
            succeeded = False
        if sent >= arm.step_at and (not succeeded or time.monotonic() - sent > SLOW_SECONDS):
            arm.bad_requests.append(sent)

    async def visit(self, arm: Arm) -> None:
        """Random arrivals, until ten seconds after there were enough pods."""
        arrivals, due = random.Random(1), time.monotonic()
        async with asyncio.TaskGroup() as requests:
            while due < min(arm.step_at + LONGEST_SECONDS, (self.pods_at(arm, "True") or float("inf")) + 10):
                due += arrivals.expovariate(self.load.rate_before if due < arm.step_at else self.load.rate_after)
                await asyncio.sleep(due - time.monotonic())
                requests.create_task(self.request(arm))

    async def run(self, namespace: Namespace, arms: list[Arm]) -> None:
        ready = '{.status.conditions[?(@.type=="Ready")].status}'
        watches = [asyncio.create_task(namespace.watch("deployments", "{.metadata.name} {.spec.replicas}", self.deployments)),
                   asyncio.create_task(namespace.watch("pods", "{.metadata.name} {.status.phase} " + ready, self.pods))]
        for number, arm in enumerate(arms):  # not at once, because both start their pods on the same CPUs
            arm.step_at = time.monotonic() + QUIET_SECONDS + 15 * number
        await asyncio.gather(*(self.visit(arm) for arm in arms))
        for watch in watches:
            watch.cancel()
        await asyncio.gather(*watches, return_exceptions=True)

    def row(self, arm: Arm) -> str:
        times = [self.asked_at(arm, 3), self.asked_at(arm, self.load.enough_pods), self.pods_at(arm),
                 self.pods_at(arm, "Running"), self.pods_at(arm, "True")]
        cells = [f"over {LONGEST_SECONDS}" if at is None else f"{at - arm.step_at:.1f}" for at in times]
        cells.append(f"{max(arm.bad_requests) - arm.step_at:.1f}" if arm.bad_requests else "none")
        peak = max(int(words[1]) for _, words in self.deployments if words[0] == f"{arm.name}-web")
        return " | ".join([*cells, str(len(arm.bad_requests)), str(peak)])


def measure(name: str) -> None:
    trial, namespace = Trial(workload_named(name)), Namespace(f"bench-autoscaling-{name}")
    namespace.kubectl("create", "namespace", namespace.name)
    try:
        objects = {"apiVersion": "v1", "kind": "List", "items": scalable_app(trial.load) + plain_objects(trial.load)}
        namespace.kubectl("apply", "-f", "-", stdin=json.dumps(objects))
        namespace.kubectl("wait", "--for=condition=Ready", "--timeout=120s", "scalableapp/app")
        namespace.kubectl("wait", "--for=condition=Available", "--timeout=120s", "deployment/plain-web")
        arms = [Arm(one, namespace.kubectl("get", "service", one, "-o", "jsonpath={.spec.clusterIP}")) for one in ("app", "plain")]
        asyncio.run(trial.run(namespace, arms))
        for arm, label in zip(arms, ("ScalableApp", "plain HPA")):
            print(f"| {name} | {label} | {trial.row(arm)} |", flush=True)
    finally:
        subprocess.run([CLUSTER, "kubectl", "delete", "namespace", namespace.name, "--timeout=120s"],
                       stdout=subprocess.DEVNULL, check=True)


if __name__ == "__main__":
    print("Seconds after the step. A bad request failed or took more than a second.\n\n"
          "| pods | scaler | one more asked for | enough asked for | created | running | ready | last bad request "
          "| bad requests | most pods |\n"
          + "|---" * 10 + "|", flush=True)
    for argument in sys.argv[1:]:
        measure(argument)
