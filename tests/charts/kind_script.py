"""Runs examples/kind with stand-ins that record the calls, and repeats its installation of the chart on a real API server."""
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
STAND_IN = """#!/bin/sh
echo "${0##*/} $*" >>"$RECORD/calls"
case $* in
    "create cluster"*) cat >"$RECORD/config" ;;
    "get clusters") [ ! -f "$RECORD/config" ] || echo scalableapp ;;
    info) [ ! -f "$RECORD/stopped" ] ;;
esac
"""


class KindScript(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("docker", "kind", "helm"):
            (self.folder / name).write_text(STAND_IN)
            (self.folder / name).chmod(0o755)

    def run_script(self):
        return subprocess.run([ROOT / "examples/kind"], env={"PATH": f"{self.folder}:{os.defpath}", "RECORD": self.folder}).returncode

    def calls(self, start):
        return [line for line in (self.folder / "calls").read_text().splitlines() if line.startswith(start)]

    def test_the_chart_uses_the_images_that_were_built_and_loaded(self):
        self.assertEqual(self.run_script(), 0)
        built = {call.split()[3] for call in self.calls("docker build")}
        self.assertEqual(set(self.calls("kind load")[0].split()[5:]), built)
        for target in re.findall(r"--target (\w+)", " ".join(self.calls("docker build"))):
            self.assertIn(f" AS {target}\n", (ROOT / "Dockerfile").read_text())
        install = re.sub(r"--wait|--kube-context \S+", "", self.calls("helm upgrade --install scalableapp")[0])
        subprocess.run(install.split(), cwd=ROOT, check=True)
        pods = subprocess.check_output("kubectl -n scalableapp-system get deployments -o json".split(), text=True)
        self.assertEqual(set(re.findall(r'["=]([\w./-]*scalableapp-\w+:[\d.]+)"', pods)) | {"shop:1"}, built)

    def test_a_second_run_keeps_the_cluster_which_has_the_zones_of_the_examples(self):
        self.assertEqual([self.run_script(), self.run_script()], [0, 0])
        self.assertEqual(len(self.calls("kind create")), 1)
        self.assertEqual(re.findall(r"/zone: (\w+)", (self.folder / "config").read_text()),
                         re.findall(r"name: (\w+), weight", (ROOT / "examples/stages/11-sharding.yaml").read_text()))

    def test_nothing_is_created_without_docker(self):
        (self.folder / "stopped").touch()
        self.assertEqual(self.run_script(), 2)
        self.assertEqual(self.calls(""), ["docker info"])


unittest.main()
