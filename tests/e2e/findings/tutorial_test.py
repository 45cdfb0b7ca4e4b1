"""tutorial_test.py PLUGIN: follows the section "Find a weakness" of docs/tutorial.md, and compares the output with the page."""
import os
import re
import shlex
import tempfile
from pathlib import Path

from suites import ROOT, Application, need_local_cluster

SECTION = (ROOT / "docs/tutorial.md").read_text().partition("Find a weakness\n")[2].partition("\n## ")[0]
# Each command with the lines that the page shows below it.
STEPS = [step.strip().splitlines() for block in re.findall(r"```\n(.*?)```", SECTION, re.DOTALL) for step in block.split("$ ")[1:]]


def without_figures(text: str) -> str:
    return re.sub(r"\d+", "N", text)


def follow(app: Application, command: str, *shown: str) -> str:
    printed = app.plugin(*shlex.split(command.removeprefix("kubectl scalableapp ")), check=False)
    print("$", command + "\n" + printed, flush=True)
    lines = without_figures(printed.replace(app.namespace, "default")).splitlines()
    for line in shown:
        assert line == "…" or without_figures(line) in lines, f"the page shows a line that was not printed: {line}"
    return printed


def edit_manifest(old: str, new: str) -> None:
    manifest = Path("shop.yaml").read_text()
    assert old in manifest, f"the tutorial's shop lacks {old}"
    Path("shop.yaml").write_text(manifest.replace(old, new))


def main() -> None:
    need_local_cluster()
    find, deploy, repeat = STEPS
    with tempfile.TemporaryDirectory() as folder, Application("e2e-tutorial", "shop") as app:
        os.chdir(folder)
        Path("examples").symlink_to(ROOT / "examples")
        Path("shop.yaml").write_text(Path("examples/tutorial/shop.yaml").read_text())
        edit_manifest("replicas: 1", "replicas: 2")  # as the section before has left it
        assert "shop is Ready" in follow(app, *deploy)

        found = follow(app, *find)
        assert re.findall(r"^  (\w+): ", found.partition("Chaos suite")[0], re.MULTILINE) == ["RequestsCutOffAtStop"]

        seconds = re.findall(r'`GRACE_SECONDS` to `("\d+")`', SECTION)[0]
        edit_manifest('GRACE_SECONDS, value: "1"', f"GRACE_SECONDS, value: {seconds}")
        assert "shop is Ready" in follow(app, *deploy)
        assert "What to fix" not in follow(app, *repeat)


if __name__ == "__main__":
    main()
