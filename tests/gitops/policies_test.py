"""policies_test.py PLUGIN: docs/platforms.md lists exactly the containers that lack a probe, and `plan` warns of a patch that misses."""
import json
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

EVERY_TIER = {
    "web": {"image": "shop:1"}, "loadBalancer": {"algorithm": "RoundRobin"}, "cdn": {"paths": [{"match": "/a", "ttlSeconds": 1}]},
    "database": {"pooler": {}, "backup": {}}, "cache": {}, "queue": {"queues": [{"name": "a"}]}, "bucket": {},
    "workers": [{"name": "a", "queue": "a"}], "migration": {"command": ["migrate"]}, "monitoring": {"exporters": True},
    "jobs": [{"name": "a", "schedule": "@daily", "command": ["a"]}]}


def plan(spec: dict[str, Any]) -> tuple[list[dict[str, Any]], str]:
    manifest = {"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "shop"}, "spec": spec}
    done = subprocess.run([sys.argv[1], "plan", "-f", "-", "-o", "json"], input=json.dumps(manifest), text=True, capture_output=True)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)["items"], done.stderr


objects, warnings = plan(EVERY_TIER)
assert "without an image" not in warnings
lacking = {(one["metadata"]["labels"]["scalableapp.dev/tier"], container["name"])
           for one in objects if one["kind"] in ("Deployment", "StatefulSet")
           for container in one["spec"]["template"]["spec"]["containers"] if not {"readinessProbe", "livenessProbe"} <= container.keys()}
section = (Path(__file__).resolve().parents[2] / "docs/platforms.md").read_text().split("### Admission policies")[1].split("\n#")[0]
rows = re.findall(r"^\| `(\w+)`.*? \|(.*)", section, re.MULTILINE)
listed = {(tier, name) for tier, rest in rows for name in re.findall("`(.*?)`", rest)}
assert listed == lacking, listed ^ lacking

probe = {"spec": {"containers": [{"name": "files", "livenessProbe": {"tcpSocket": {"port": 80}}}]}}
_, warnings = plan({**EVERY_TIER, "database": {"backup": {"overrides": {"podTemplatePatch": probe}}}})
assert '`database.backup.overrides.podTemplatePatch` adds the container "files" without an image to CronJob' in warnings, warnings
