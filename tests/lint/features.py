#!/usr/bin/env python3
"""features.py [TREE]: each test in the features' table of docs/limits.md exists, and supports the level that its row claims."""
import re
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "lib"))
from stalest import LONG_STAGES  # noqa: E402

PAGE = "docs/limits.md"
HEADING = "## How each feature is tested\n"
NEVER_PASSED = "long, no recorded pass"
LEVELS = ("CI", "long", NEVER_PASSED, "experimental")


def lines_of(path: Path) -> list[str]:
    return [line for line in path.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")]


def defined_tests(tree: Path) -> dict[str, str]:
    """Each name, and its stage if add_test names one. They come from the sources, so that this needs no build. Names that a loop makes
    are missing."""
    names: dict[str, str] = {}
    for source in tree.glob("tests/**/*_test.cpp"):
        found = re.findall(r"^TEST(?:_F)?\(\s*(\w+),\s*(\w+)\)", source.read_text(encoding="utf-8"), re.MULTILINE)
        names.update((f"{suite}.{name}", "") for suite, name in found)
    for listing in tree.glob("tests/**/CMakeLists.txt"):
        text = listing.read_text(encoding="utf-8")
        names.update((name, stage) for stage, name in re.findall(r"^ *add_test\(NAME (\w+)\.([\w.]+)\s", text, re.MULTILINE))
        names.update((f"Bundle.{name}", "") for name in re.findall(r"^ *bundle_test\(([\w.]+)\s", text, re.MULTILINE))
    return names


def table_rows(tree: Path) -> list[list[str]]:
    section = (tree / PAGE).read_text(encoding="utf-8").partition(HEADING)[2].partition("\n## ")[0]
    rows = [line for line in section.splitlines() if line.startswith("|")]
    return [[cell.strip(" `") for cell in row.strip("|").split("|")] for row in rows[2:]]


class Records:
    def __init__(self, tree: Path) -> None:
        self.defined = defined_tests(tree)
        self.long = lines_of(tree / "tests/long")
        self.may_skip = lines_of(tree / "tests/may-skip")
        entries = map(str.split, lines_of(tree / "tests/last-passed"))
        self.passed = {name.partition(".")[2] for name, _, outcome, _ in entries if outcome == "passed"}

    def problem(self, level: str, test: str) -> str | None:
        if level not in LEVELS:
            return f"the level \"{level}\" is not one of: {'; '.join(LEVELS)}"
        if test not in self.defined:
            return f"there is no test {test}"
        is_long = self.defined[test] in LONG_STAGES or any(re.fullmatch(pattern, test) for pattern in self.long)
        if level == "CI" and is_long:
            return f"CI does not run {test}, because it is a long test"
        if level == "CI" and any(re.fullmatch(pattern, test) for pattern in self.may_skip):
            return f"CI may skip {test}, because tests/may-skip lists it"
        if level in ("long", NEVER_PASSED) and not is_long:
            return f"tests/long does not list {test}"
        if level == "long" and test not in self.passed:
            return f"tests/last-passed has no pass of {test}: run it, or write \"{NEVER_PASSED}\""
        return None


def main(tree: Path) -> int:
    rows = table_rows(tree)
    records = Records(tree)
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
    sys.exit(main(Path(sys.argv[1]) if sys.argv[1:] else Path(__file__).resolve().parents[2]))
