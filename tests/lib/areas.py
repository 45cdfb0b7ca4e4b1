"""The areas of tests/areas: which of them a path or a test belongs to, and a hash of the files that each depends on."""
import collections
import configparser
import dataclasses
import hashlib
import os
import pathlib
import re
import subprocess

SHARED = ""  # the files that no area lists
GOOGLETEST = re.compile(r"^(?:TEST|TEST_F|TEST_P)\(\s*(\w+),\s*(\w+)\)", re.MULTILINE)


@dataclasses.dataclass(frozen=True)
class Area:
    paths: re.Pattern[str]
    tests: re.Pattern[str]
    names: re.Pattern[str]


def any_of(patterns: str) -> re.Pattern[str]:
    return re.compile("|".join(f"(?:{pattern})" for pattern in patterns.split()))


def git(tree: pathlib.Path, *arguments: str) -> list[str]:
    return [os.fsdecode(path) for path in subprocess.check_output(["git", "-C", tree, *arguments]).split(b"\0") if path]


def files_of(tree: pathlib.Path) -> list[str]:
    if (tree / ".git").exists():
        listed = git(tree, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
    else:  # an unpacked archive
        listed = [str(path.relative_to(tree)) for top in tree.iterdir() if top.name != "build" for path in (top, *top.rglob("*"))]
    return sorted({path for path in listed if (tree / path).is_file()})


def changed_since(tree: pathlib.Path, commit: str) -> list[str]:
    return sorted(git(tree, "diff", "-z", "--name-only", "--no-renames", commit, "--") +
                  git(tree, "ls-files", "-z", "--others", "--exclude-standard"))


def sections_of(tree: pathlib.Path) -> dict[str, dict[str, str]]:
    parser = configparser.ConfigParser(interpolation=None, defaults=dict.fromkeys(("sources", "needs", "tests", "names"), ""))
    parser.read_string((tree / "tests/areas").read_text(encoding="utf-8"))
    return {name: dict(parser[name]) for name in parser.sections()}


class Areas:
    def __init__(self, tree: pathlib.Path) -> None:
        self.tree = tree
        self.files = files_of(tree)
        sections = sections_of(tree)
        self.areas = {}
        for name, own in sections.items():
            paths = [own["sources"], own["tests"], *(sections[other]["sources"] for other in own["needs"].split())]
            self.areas[name] = Area(any_of(" ".join(paths)), any_of(own["tests"]), any_of(own["names"]))
        self.defined_in = collections.defaultdict(list)
        for path in self.files:
            if path.startswith("tests/") and path.endswith(".cpp"):
                for suite, test in GOOGLETEST.findall((tree / path).read_text(encoding="utf-8")):
                    self.defined_in[f"{suite}.{test}"].append(path)

    def of_path(self, path: str) -> set[str]:
        return {name for name, area in self.areas.items() if area.paths.fullmatch(path)} or {SHARED}

    def of_test(self, test: str) -> set[str]:
        """`test` is ctest's name, such as unit.Prefix/Suite.Test/parameter."""
        short = test.partition(".")[2]
        found = re.match(r"(?:\w+/)?(\w+\.\w+)", short)
        sources = self.defined_in.get(found[1], []) if found else []
        by_file = [{name for name, area in self.areas.items() if area.tests.fullmatch(path)} for path in sources]
        if not all(by_file):  # a GoogleTest name can be in several files, and one of them is in no area
            return set()
        return {name for name, area in self.areas.items() if area.names.fullmatch(short)}.union(*by_file)

    def hashes(self) -> dict[str, str]:
        digests = {name: hashlib.sha256() for name in (*self.areas, SHARED)}
        for path in self.files:
            file = self.tree / path
            entry = os.fsencode(f"{path}\0{os.access(file, os.X_OK)}\0") + hashlib.sha256(file.read_bytes()).digest()
            for name in self.of_path(path):
                digests[name].update(entry)
        return {name: digest.hexdigest() for name, digest in digests.items()}
