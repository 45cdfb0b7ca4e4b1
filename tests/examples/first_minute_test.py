"""first_minute_test.py README PLUGIN_FOLDER: runs the README's `console` block without a cluster, and compares the output."""
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path


def steps(readme: str) -> list[tuple[str, str]]:
    """Each command, including its here-document, with the output that follows it."""
    block = readme.split("```console\n")[1].split("```")[0]
    found = []
    for step in re.split(r"^\$ ", block, flags=re.MULTILINE)[1:]:
        command, end, output = step.partition("\nEND\n" if "<<'END'" in step else "\n")
        found.append((command + end, output))
    return found


def main(readme: str, plugin_folder: str) -> None:
    commands = steps(Path(readme).read_text())
    assert any("kubectl-scalableapp" in command for command, _ in commands), "the README does not run the plugin"
    with tempfile.TemporaryDirectory() as folder:
        environment = {"PATH": f"{os.path.abspath(plugin_folder)}:/usr/bin:/bin", "HOME": folder}
        for command, shown in commands:
            printed = subprocess.run(["sh", "-c", command], cwd=folder, env=environment, text=True, check=False,
                                     stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout
            assert printed == shown, f"{command}prints\n{printed}but the README shows\n{shown}"


if __name__ == "__main__":
    main(*sys.argv[1:])
