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
    info*) [ ! -f "$RECORD/stopped" ] && cat "$RECORD/kernel" ;;
esac
"""
# The script sees the file "instances" in place of the kernel's setting.
WITH_LIMIT = ["unshare", "--map-root-user", "--mount", "sh", "-c",
              'mount --bind "$RECORD/instances" /proc/sys/fs/inotify/max_user_instances && exec "$0"']


class KindScript(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("docker", "kind", "helm"):
            (self.folder / name).write_text(STAND_IN)
            (self.folder / name).chmod(0o755)
        (self.folder / "kernel").write_text(os.uname().release)
        (self.folder / "instances").write_text("512\n")

    def run_script(self):
        done = subprocess.run([*WITH_LIMIT, ROOT / "examples/kind"], env={"PATH": f"{self.folder}:{os.defpath}", "RECORD": self.folder},
                              stderr=subprocess.PIPE, text=True)
        self.errors = done.stderr
        print(self.errors, end="")
        return done.returncode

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
        self.assertEqual(self.calls(""), self.calls("docker info"))

    def test_too_few_inotify_instances_are_named_before_anything_is_built(self):
        (self.folder / "instances").write_text("128\n")
        self.assertEqual(self.run_script(), 2)
        self.assertRegex(self.errors, "max_user_instances is 128, .*sudo sysctl fs.inotify.max_user_instances=512")
        self.assertEqual(self.calls(""), self.calls("docker info"))
        self.assertEqual((self.folder / "instances").read_text(), "128\n")

    def test_the_limit_of_this_machine_does_not_count_for_docker_in_a_virtual_one(self):
        (self.folder / "instances").write_text("128\n")
        (self.folder / "kernel").write_text("6.10.14-linuxkit")
        self.assertEqual(self.run_script(), 0)


unittest.main()
