"""Records what a release plans for the example applications, for released_test.cpp. Run it in a checkout of that release:

    /usr/bin/python3 tests/plan/released/record.py build/dev/tests/bundle/planned-objects tests/plan/released/VERSION

Each file has the ScalableApp in its first line, and one planned object in each further line."""
import json
import pathlib
import subprocess
import sys
from typing import Any

import yaml

# The workloads, and what the planner reads to decide on their pod templates.
KINDS = {"Deployment", "Job", "Service", "StatefulSet"}


def record(app: dict[str, Any], planner: str, out: pathlib.Path) -> None:
    app["metadata"].update(namespace="default", uid="app-uid", generation=1)
    planned = json.loads(subprocess.run([planner], input=json.dumps(app), stdout=subprocess.PIPE, text=True, check=True).stdout)
    objects = [app] + [one for one in planned.values() if one["kind"] in KINDS]
    out.write_text("".join(json.dumps(one, separators=(",", ":")) + "\n" for one in objects), encoding="utf-8")


def proxies_with_overrides() -> dict[str, Any]:
    app = yaml.safe_load(pathlib.Path("tests/cli/golden/tiers.yaml").read_text(encoding="utf-8"))
    for tier in ("loadBalancer", "cdn"):
        app["spec"][tier]["overrides"] = {"nodeSelector": {"pool": "proxies"}, "serviceAccountName": "proxies"}
    return app


def main(planner: str, folder: pathlib.Path) -> None:
    folder.mkdir()
    record(proxies_with_overrides(), planner, folder / "proxies.jsonl")
    for path in sorted(pathlib.Path("examples").rglob("*.yaml")):
        for document in yaml.safe_load_all(path.read_text(encoding="utf-8")):
            if document and document.get("kind") == "ScalableApp":
                record(document, planner, folder / "-".join(path.with_suffix(".jsonl").parts[1:]))


if __name__ == "__main__":
    main(sys.argv[1], pathlib.Path(sys.argv[2]))
