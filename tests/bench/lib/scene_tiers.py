"""Applications with every tier, all Ready: what they take of the operator's memory and CPU."""
import statistics
import time

from apps import Apps, Edits, Progress, app
from bench import resident
from say import Failed, step
from simulated_pods import QUEUE, SimulatedPods

# Enough for 2,000 applications. From 301 nodes up the cluster also waits longer for their heartbeats.
NODES = 303
MOST_APPS = 2000
BATCH = 25
SCRAPES, SCRAPE_SECONDS = 8, 15


def whole(index, pods):
    out = app(index, pods)
    out["spec"] |= {
        "loadBalancer": {"algorithm": "LeastConnections"},
        "cdn": {"paths": [{"match": "/static/*", "ttlSeconds": 3600}]},
        "database": {}, "cache": {"memoryMiB": 64}, "queue": {"queues": [{"name": QUEUE}]},
        "workers": [{"name": QUEUE, "queue": QUEUE, "scaling": {"minReplicas": 1, "maxReplicas": 4}}],
    }
    return out


def batch(bench, first, count):
    """No two applications have the same name, so that they share no more than real ones."""
    return Apps(bench.api, f"bench-tiers-{first}", count, make=lambda index, pods: whole(first + index, pods))


def populate(bench, begin, end):
    """Each namespace gets an operator of its own. One for all would spend the machine on those that are Ready."""
    for first in range(begin, end, BATCH):
        apps = batch(bench, first, min(BATCH, end - first))
        with step(f"tiers: {first + apps.count} apps with every tier"), Progress(apps) as progress:
            with bench.running(flags=["--namespace", apps.namespace]):
                apps.create()
                progress.wait_ready()


def measure(bench, count):
    def add(row, unit, value):
        bench.add(f"{count} apps, every tier", row, unit, value)

    with step(f"tiers: one operator for {count} apps"), bench.running() as operator:
        operator.wait(lambda: operator.metrics()["scalableapp_ready"] == count, 600, "does not find all Ready", pause=2)
        begun, cpu, before = time.monotonic(), operator.cpu(), operator.reconciles()
        add("CPU time of a start", "s", cpu)
        for _ in range(SCRAPES):
            time.sleep(SCRAPE_SECONDS)
            metrics = operator.metrics()
        if metrics["scalableapp_ready"] != count:
            raise Failed(f"only {metrics['scalableapp_ready']:.0f} of {count} apps stayed Ready; the log is {operator.log}")
        seconds, cpu, reconciles = time.monotonic() - begun, operator.cpu() - cpu, operator.reconciles() - before
        add("objects in the cache", "", metrics["informer_objects"])
        add("CPUs in use", "", cpu / seconds)
        add("reconciles a minute", "", reconciles / seconds * 60)
        with Edits(batch(bench, 0, 10)) as edits:
            add("edit until its write, p50", "ms", 1000 * statistics.median(edits.latency(edits.ask(i)) for i in range(10)))
        add("memory", "MiB", resident(operator, 10))
        add("memory, peak", "MiB", operator.peak())


def run(bench, counts):
    with SimulatedPods(bench.api):
        for begin, end in zip([0, *counts], counts):
            populate(bench, begin, end)
            measure(bench, end)
