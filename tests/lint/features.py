#!/usr/bin/env python3
"""features.py [TREE [BUILD_FOLDER]]: each test in the features' table of docs/limits.md exists, and supports its row's level."""
import re
import sys
from fnmatch import fnmatchcase
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lib"))
import durations  # noqa: E402

PAGE = "docs/limits.md"
HEADING = "## How each feature is tested\n"
NEVER_PASSED = "long, no recorded pass"
LEVELS = ("CI", "long", NEVER_PASSED, "experimental")


def defined_tests(tree: Path) -> set[str]:
    """The names of the tests, without their stages. They come from the sources, so names that a loop makes are missing."""
    names: set[str] = set()
    for source in tree.glob("tests/**/*_test.cpp"):
        found = re.findall(r"^TEST(?:_F)?\(\s*(\w+),\s*(\w+)\)", source.read_text(encoding="utf-8"), re.MULTILINE)
        names.update(f"{suite}.{name}" for suite, name in found)
    for listing in tree.glob("tests/**/CMakeLists.txt"):
        text = listing.read_text(encoding="utf-8")
        names.update(re.findall(r"^ *add_test\(NAME \w+\.([\w.]+)\s", text, re.MULTILINE))
        names.update(f"Bundle.{name}" for name in re.findall(r"^ *bundle_test\(([\w.]+)\s", text, re.MULTILINE))
    return names


def labelled(build: Path, label: str) -> list[str]:
    """The names and patterns of the tests with this label. They come from the configured build, so no program has to be compiled."""
    patterns: list[str] = []
    for listing in build.glob("tests/**/CTestTestfile.cmake"):
        text = listing.read_text(encoding="utf-8")
        found = re.findall(r'^set_tests_properties\("\w+\.([^"]+)".* LABELS "([^"]*)"', text, re.MULTILINE)
        patterns += [name for name, labels in found if label in labels.split(";")]
        for call in re.findall(rf'^include\("(.*_{label}\.cmake)"\)', text, re.MULTILINE):
            patterns += Path(call).read_text(encoding="utf-8").partition("sa_label_matching(")[2].rstrip(")\n").split()[3:]
    return patterns


def table_rows(tree: Path) -> list[list[str]]:
    section = (tree / PAGE).read_text(encoding="utf-8").partition(HEADING)[2].partition("\n## ")[0]
    rows = [line for line in section.splitlines() if line.startswith("|")]
    return [[cell.strip(" `") for cell in row.strip("|").split("|")] for row in rows[2:]]


class Records:
    def __init__(self, tree: Path, build: Path) -> None:
        self.defined = defined_tests(tree)
        self.long = labelled(build, "long")
        self.may_skip = labelled(build, "may-skip")
        _, entries = durations.parse((tree / durations.FILE).read_text(encoding="utf-8"))
        self.passed = {name.partition(".")[2] for name, entry in entries.items() if entry.outcome == "passed"}

    def problem(self, level: str, test: str) -> str | None:
        if level not in LEVELS:
            return f"the level \"{level}\" is not one of: {'; '.join(LEVELS)}"
        if test not in self.defined:
            return f"there is no test {test}"
        is_long = any(fnmatchcase(test, pattern) for pattern in self.long)
        if level == "CI" and is_long:
            return f"CI does not run {test}, because it is a long test"
        if level == "CI" and any(fnmatchcase(test, pattern) for pattern in self.may_skip):
            return f"CI may skip {test}, because it has the label may-skip"
        if level in ("long", NEVER_PASSED) and not is_long:
            return f"{test} does not have the label long"
        if level == "long" and test not in self.passed:
            return f"{durations.FILE} has no pass of {test}: run it, or write \"{NEVER_PASSED}\""
        return None


def main() -> int:
    tree = Path(sys.argv[1]) if sys.argv[1:] else Path(__file__).resolve().parents[2]
    build = Path(sys.argv[2]) if sys.argv[2:] else tree / "build/dev"
    if not (build / "tests").is_dir():
        print(f"skipped: {build} is not configured: run cmake --preset dev")
        return 77
    rows = table_rows(tree)
    records = Records(tree, build)
    problems = [] if rows else [f"there is no table under \"{HEADING.strip()}\""]
    for row in rows:
        if len(row) != 3:
            problems.append(f"{row[0]}: the row needs a feature, a level and a test")
        elif problem := records.problem(row[1], row[2]):
            problems.append(f"{row[0]}: {problem}")
        elif row[1] == NEVER_PASSED and row[2] in records.passed:
            # Only a note, so that recording a pass never fails CI.
            print(f"{PAGE}: {row[0]}: {row[2]} has passed, so the level can be \"long\"")
    for problem in problems:
        print(f"{PAGE}: {problem}")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
