"""first_minute_test.py README PLUGIN: runs the README's `console` blocks without a cluster, and compares the output."""
import re
import subprocess
import sys
import tempfile
from pathlib import Path


def steps(readme: str) -> list[tuple[str, str]]:
    """Each command, including its here-document, with the output that follows it."""
    blocks = "".join(re.findall(r"```console\n(.*?)```", readme, re.DOTALL))
    found = []
    for step in re.split(r"^\$ ", blocks, flags=re.MULTILINE)[1:]:
        command, end, output = step.partition("\nEND\n" if "<<'END'" in step else "\n")
        found.append((command.replace("kubectl scalableapp", "kubectl-scalableapp") + end, output))
    return found


def matches(printed: str, shown: str) -> bool:
    """A line with only `…` stands for one or more lines."""
    return re.fullmatch("(?:.*\n)+".join(map(re.escape, shown.split("…\n"))), printed) is not None


def main(readme: str, plugin: str) -> None:
    commands = steps(Path(readme).read_text(encoding="utf-8"))
    assert any("kubectl-scalableapp" in command for command, _ in commands), "the README does not run the plugin"
    with tempfile.TemporaryDirectory() as folder:
        environment = {"PATH": f"{Path(plugin).resolve().parent}:/usr/bin:/bin", "HOME": folder}
        for command, shown in commands:
            if command.startswith("kubectl-scalableapp deploy "):
                # This needs a cluster, where e2e.Everyday checks its last line. Here its file only has to pass `plan`.
                command, shown = command.replace(" deploy ", " plan ").rstrip() + " >/dev/null\n", ""
            printed = subprocess.run(["sh", "-c", command], cwd=folder, env=environment, text=True, check=False,
                                     stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout
            assert matches(printed, shown), f"{command}prints\n{printed}but the README shows\n{shown}"


if __name__ == "__main__":
    main(*sys.argv[1:])
