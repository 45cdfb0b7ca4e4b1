"""Checks the manifests and fragments of README.md and docs/.
    manifests.py plan PLUGIN      gives each ScalableApp to `PLUGIN plan`, which must not warn
    manifests.py server           installs the chart on the empty API server of tests/cluster/api-server, and dry-runs every kind
"""
import pathlib
import sys

import yaml

from blocks import Object, completed, read_pages

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "charts"))
from install import TREE, attempt, check_policies_deny, run  # noqa: E402


def refusal(command: list[str], manifest: Object) -> str:
    done = attempt(*command, "-f", "-", text=yaml.safe_dump(manifest))
    return f"exit code {done.returncode}: {done.stderr.strip()}" if done.returncode or done.stderr.startswith("warning: ") else ""


def check(command: list[str], only_kind: str = "") -> int:
    said = refusal(command, completed({"web": {"misspelled": 1}}, {}))
    assert "misspelled" in said, f"{command[0]} does not refuse an unknown field: {said}"
    if only_kind:
        said = refusal(command, completed({"env": [{"name": "A", "value": "$(MISSING)"}]}, {}))
        assert "exit code 0: warning: " in said, f"{command[0]} does not warn of an undefined variable: {said}"

    pages = [TREE / "README.md", *sorted(TREE.glob("docs/**/*.md"))]
    found = read_pages({str(page.relative_to(TREE)): page.read_text(encoding="utf-8") for page in pages})
    accepted = 0
    for place, manifest in found.manifests:
        if only_kind and manifest["kind"] != only_kind:
            found.excluded.append(f"{place}: a {manifest['kind']}, which only the test with an API server checks")
        elif said := refusal(command, manifest):
            found.errors.append(f"{place}: {said}")
        else:
            accepted += 1
    for line in found.excluded:
        print("not checked:", line)
    for line in found.errors:
        print("FAILED:", line)
    print(f"{accepted} accepted, {len(found.errors)} failed, {len(found.excluded)} not checked")
    if found.errors:
        print("Correct the example, or give its context: CONTRIBUTING.md, \"Examples in the manual\"")
    return 0 if accepted and not found.errors else 1


def main(arguments: list[str]) -> int:
    match arguments:
        case ["plan", plugin]:
            return check([str(pathlib.Path(plugin).resolve()), "plan"], only_kind="ScalableApp")
        case ["server"]:
            run("helm", "install", "scalableapp", "charts/scalableapp", "-n", "scalableapp-system", "--create-namespace")
            run("kubectl", "wait", "--for=condition=Established", "crd", "--all")
            check_policies_deny()
            return check(["kubectl", "create", "--dry-run=server", "--validate=strict"])
    print(__doc__, file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
