"""Start, and nothing to do."""
import threading
import time

from apps import Apps
from bench import resident
from kube import Watch
from operators import free_lease
from say import Failed, step

STARTS = 5
SCENE = "start and rest"


def first_write(bench, turn):
    """Seconds from the start of the process until its caches are complete, and until an app's first child is there."""
    apps = Apps(bench.api, f"bench-start-{turn}", 1, pods=0)
    apps.create()
    made = threading.Event()
    free_lease(bench.api)
    with Watch(bench.api, apps.children("services"), lambda *_: made.set()):
        operator = bench.start()
        try:
            ready = operator.wait_ready()
            if not made.wait(60):
                raise Failed(f"the operator made nothing within 60 s; its log is {operator.log}")
            written = time.monotonic() - operator.begun
        finally:
            operator.end()
    apps.remove()
    return ready, written


def run(bench):
    for turn in range(STARTS):
        for _ in bench.turns():
            with step(f"idle: start {turn + 1} of {STARTS}"):
                ready, written = first_write(bench, turn)
            bench.add(SCENE, "start until caches are complete", "s", ready)
            bench.add(SCENE, "start until the first write", "s", written)
    for _ in bench.turns():
        with step("idle: at rest"), bench.running() as operator:
            time.sleep(15)
            before, begun = operator.cpu(), time.monotonic()
            memory = resident(operator, 15)
            bench.add(SCENE, "memory, no app", "MiB", memory, most=25)
            bench.add(SCENE, "CPU at rest, no app", "ms/min", (operator.cpu() - before) / (time.monotonic() - begun) * 60000)
