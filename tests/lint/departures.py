#!/usr/bin/env python3
"""departures.py [TREE [BUILD_FOLDER]]: tests/departures has a line for each setting in which the tests differ from a user's cluster,
and no stale one."""
import re
import sys
from collections.abc import Iterator
from pathlib import Path

sys.dont_write_bytecode = True
from features import defined_tests  # noqa: E402

LIST = "tests/departures"
# The local cluster's addresses, names, files and credentials, which differ between any two clusters. Every other setting needs a line.
WIRING = re.compile(r"apiVersion|kind|name|v|ipc|pid|uts|mount|fork|net|node|root|delay|raw|propagation|secure-port|initial-cluster|"
                    r"node-labels|cgroupRoot|resolvConf|clusterDNS|clusterDomain|clusterCIDR|clientConnection|hostname.?override|node-ip|"
                    r"(authentication|authorization|requestheader|service-account).*|"
                    r".*(file|dir|config|urls|servers|address|addresses|address-types|ip-range|endpoint|certificate|authority|key)", re.I)


def code_of(path: Path) -> str:
    return re.sub(r"(?m)(^|\s)#.*", "", path.read_text(encoding="utf-8"))


def setting(name: str, value: str) -> str:
    """A literal value is part of the name, so that a new one makes the line stale."""
    return f"{name}={value}" if re.fullmatch(r"[\w.]+", value) else name


def chart_values(tree: Path) -> Iterator[str]:
    for body in re.findall(r"(?ms)^(?:installOperator|localImageValues)\(\) \{$(.*?)^\}", code_of(tree / "tests/lib/cluster.sh")):
        for values in re.findall(r"--set(?:-\w+)?[ =]\"?([^\s\"]+)", body):
            for name, _, value in (one.partition("=") for one in values.split(",")):
                yield setting(name.rstrip("."), value)


def cluster_settings(tree: Path) -> Iterator[str]:
    cluster = tree / "tests/cluster"
    plane, node = code_of(cluster / "lib/control_plane.sh"), code_of(cluster / "lib/node.sh")
    daemons = plane + node[node.index("node_daemon()"):]
    for name, value in re.findall(r"(?<![\w-])--([a-z][\w%-]*)(?:=([^\s\\']*))?", daemons):
        if not WIRING.fullmatch(name):
            yield setting("--" + name, value)
    for file in ("kubelet.yaml", "proxy.yaml"):
        for name, value in re.findall(r"(?m)^(\w+): *(.*?) *$", code_of(cluster / "node" / file)):
            if not WIRING.fullmatch(name):
                yield setting(name, value)
    for name, value in re.findall(r"(?m)^ +(ttl|cache|lameduck|reload) (\S+)", code_of(cluster / "manifests/coredns.yaml")):
        yield setting("dns." + name, value)


def server_images(tree: Path) -> Iterator[str]:
    section = (tree / "tests/cluster/README.md").read_text(encoding="utf-8").partition("## Server images\n")[2].partition("\n## ")[0]
    yield from ("image." + name for name in re.findall(r"(?m)^\| (\w+) \|", section)[1:])


def version_guards(tree: Path) -> Iterator[str]:
    for path in tree.glob("operator/**/*"):
        if path.is_file() and path.suffix not in (".md", ".pyc"):
            yield from re.findall(r"version_atleast\([\d.]+\)", path.read_text(encoding="utf-8", errors="replace"))


SOURCES = {"the options of installOperator": chart_values, "the settings of the local cluster": cluster_settings,
           "the table of server images": server_images, "the version guards": version_guards}


def test_names(tree: Path, build: Path) -> set[str]:
    """CMake computes some names, so those come from the configured build. GoogleTest's come from the sources, and need no compiler."""
    names = defined_tests(tree)
    for listing in build.glob("tests/**/CTestTestfile.cmake"):
        names.update(re.findall(r'(?m)^add_test\("\w+\.([\w.-]+)', listing.read_text(encoding="utf-8")))
    return names


def line_problems(cells: list[str], tests: set[str], settings: dict[str, str]) -> Iterator[str]:
    if len(cells) != 4 or not all(cells):
        yield "a line needs four cells: the tests' value, the user's, the tests that run the user's, and the settings or -"
        return
    if cells[2].startswith("none"):
        if not re.fullmatch(r"none: \w.*", cells[2]):
            yield "say why no test runs the user's value, as \"none: REASON\""
    else:
        yield from (f"there is no test {name}" for name in cells[2].split() if name not in tests)
    yield from (f"no source has {name} any more: correct or remove the line" for name in cells[3].split() if name not in {"-", *settings})


def problems(tree: Path, build: Path) -> Iterator[str]:
    settings: dict[str, str] = {}
    for source, read in SOURCES.items():
        found = dict.fromkeys(read(tree), source)
        if not found:
            yield f"{LIST}: nothing was found in {source}: adapt tests/lint/departures.py"
        settings |= found
    tests, listed = test_names(tree, build), set()
    for number, line in enumerate((tree / LIST).read_text(encoding="utf-8").splitlines(), 1):
        if line and not line.startswith("#"):
            cells = [cell.strip() for cell in line.split("|")]
            listed.update(cells[-1].split())
            yield from (f"{LIST}:{number}: {problem}" for problem in line_problems(cells, tests, settings))
    yield from (f"{LIST}: no line has {name}, from {source}: add one" for name, source in settings.items() if name not in listed)


def main() -> int:
    tree = Path(sys.argv[1]) if sys.argv[1:] else Path(__file__).resolve().parents[2]
    build = Path(sys.argv[2]) if sys.argv[2:] else tree / "build/dev"
    if not (build / "tests").is_dir():
        print(f"skipped: {build} is not configured: run cmake --preset dev")
        return 77
    found = list(problems(tree, build))
    for problem in found:
        print(problem)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
