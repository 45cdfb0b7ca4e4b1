"""record.py, and the release script that calls it, in a small tree."""
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]


class Record(unittest.TestCase):
    def setUp(self) -> None:
        self.tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("tests/servers/record.py", "tests/lib/progress.sh", "charts/release"):
            (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(SOURCE / name, self.tree / name)
        (self.tree / "operator/api").mkdir(parents=True)
        (self.tree / "operator/api/default_images.h").write_text('kHaproxyImage = "haproxy:3.4.7";\n')
        self.record = self.tree / "tests/tested-versions"
        self.record.write_text("# heading\n")

    def run_in_tree(self, *words: str) -> "subprocess.CompletedProcess[str]":
        environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
        return subprocess.run(words, cwd=self.tree, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def passes(self, image: str, *stages: str) -> None:
        for stage in stages:
            self.assertEqual(self.run_in_tree(sys.executable, "tests/servers/record.py", "add", stage, image).returncode, 0)

    def complaint(self, *flags: str) -> str:
        result = self.run_in_tree(sys.executable, "tests/servers/record.py", "check", *flags)
        self.assertEqual(result.returncode, int(bool(result.stdout)))
        return result.stdout

    def test_a_default_needs_both_stages_on_its_own_version(self) -> None:
        for image in ("haproxy:3.4.6", "haproxy:3.4.8"):
            self.passes(image, "unit", "e2e")
        self.passes("haproxy:3.4.7", "unit")
        self.assertIn("haproxy:3.4.7 has no pass", self.complaint())
        self.passes("haproxy:3.4.7", "e2e", "e2e")
        self.assertEqual(self.complaint(), "")
        self.assertEqual(self.record.read_text().splitlines()[::2], ["# heading", "haproxy:3.4.7 unit e2e"])

    def test_a_later_pass_stops_only_a_release(self) -> None:
        for image in ("haproxy:3.4.7", "haproxy:3.5.1"):
            self.passes(image, "unit", "e2e")
        self.assertEqual(self.complaint("--release"), "")
        self.passes("haproxy:3.4.10", "unit", "e2e")
        self.assertEqual(self.complaint(), "")
        for words in (["init", "--quiet"], ["add", "--all"], ["-c", "user.name=test", "-c", "user.email=", "commit", "-qm", "tree"]):
            self.assertEqual(self.run_in_tree("git", *words).returncode, 0)
        release = self.run_in_tree("charts/release", "--url", "https://files.example", "out")
        self.assertEqual(release.returncode, 1)
        self.assertIn("haproxy:3.4.7 is behind haproxy:3.4.10", release.stdout)
        self.assertNotIn("Packages", release.stdout)

    def test_an_untested_patch_has_to_be_declared_and_to_follow_a_tested_one(self) -> None:
        self.record.write_text("haproxy:3.4.7 untested-patch  # no package has it\n")
        self.passes("haproxy:3.2.9", "unit", "e2e")
        self.assertIn("has no pass", self.complaint())
        self.passes("haproxy:3.4.2", "unit", "e2e")
        self.assertEqual(self.complaint("--release"), "")
        self.assertIn("# no package has it", self.record.read_text())
        self.passes("haproxy:3.4.9", "unit", "e2e")
        self.assertIn("use haproxy:3.4.9", self.complaint())


if __name__ == "__main__":
    unittest.main()
