"""Runs scenes inside the cluster's network: `cluster exec -- python3 inside.py ORDER.json`. Writes the figures there."""
import contextlib
import json
import subprocess
import sys
import tempfile

import scene_calls
import scene_failures
import scene_foreign
import scene_idle
import scene_lost_node
import scene_scale
import scene_tiers
from bench import Bench
from figures import Figures
from host import DEFINITION, definition_waits
from kube import Api
from say import Failed
from simulated_nodes import SimulatedNodes


def scale(bench, step):
    apps = scene_scale.run(bench, step["count"])
    if not step["last"]:
        apps.remove()


@contextlib.contextmanager
def nodes_for(api, step):
    """A bare API server needs the definition, and something that runs workloads."""
    if not step.get("bare"):
        yield None
        return
    for words in (["create", "-f", DEFINITION], *definition_waits()):
        subprocess.run(["kubectl", *words], check=True, stdout=subprocess.DEVNULL)
    with SimulatedNodes(api) as nodes:
        yield nodes


SCENES = {
    "idle": lambda bench, _: scene_idle.run(bench),
    "calls": lambda bench, _: scene_calls.run(bench),
    "scale": scale,
    "failover": lambda bench, _: scene_failures.run_leaders(bench),
    "faults": lambda bench, _: scene_failures.run_faults(bench),
    "foreign": lambda bench, _: scene_foreign.run(bench),
    "tiers": lambda bench, step: scene_tiers.run(bench, step["counts"]),
    "lost-node": lambda bench, _: scene_lost_node.run(bench),
}


def main(path):
    with open(path, encoding="utf-8") as file:
        order = json.load(file)
    figures = Figures()
    try:
        with tempfile.TemporaryDirectory(prefix="scalableapp-bench-") as private:
            bench = Bench(Api(private), order["folder"], private, order["options"], figures)
            for step in order["steps"]:
                with nodes_for(bench.api, step) as bench.nodes:
                    SCENES[step["scene"]](bench, step)
    except Failed as failure:
        print(f"bench: {failure}", file=sys.stderr)
        return 1
    finally:
        with open(order["answer"], "w", encoding="utf-8") as out:
            json.dump(figures.stored(), out)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
