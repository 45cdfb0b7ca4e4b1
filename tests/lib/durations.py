"""Reads and writes tests/durations. Run from the top of the tree.

    durations.py update RESULTS.xml...    records the tests that passed in these JUnit files
    durations.py expected JOBS            reads `ctest --show-only=json-v1`; prints the expected seconds and how many tests are guessed"""
import collections
import dataclasses
import json
import pathlib
import sys
import xml.etree.ElementTree as ElementTree
from typing import Any

FILE = pathlib.Path("tests/durations")
HEAD = """\
# A test, its seconds on 2 CPUs or -, and for a long test the time, outcome and seconds of its last run that did not fail.
# To update the seconds on 2 CPUs: python3 -B tests/lib/durations.py update build/dev/test-logs/results/*.xml
# tests/run --stalest and --long record the runs, on any machine: commit this file afterwards.
"""
# Unit tests below this many seconds are most of the tests, so they are counted with their mean instead of being listed.
SHORTEST_LISTED, MEAN_UNLISTED = 3, 0.15
GUESSES = {"e2e": 70, "bundle": 60, "component": 60, "cluster": 120, "soak": 1800}


@dataclasses.dataclass(frozen=True)
class Entry:
    """The last run of a long test that did not fail."""
    time: str
    outcome: str  # "passed" or "skipped"
    seconds: int


def parse(text: str) -> tuple[dict[str, int], dict[str, Entry]]:
    """Returns the seconds on 2 CPUs and the last runs, both by test name."""
    rows = [line.split() for line in text.splitlines() if line and not line.startswith("#")]
    return ({name: int(seconds) for name, seconds, *_ in rows if seconds != "-"},
            {name: Entry(run[0], run[1], int(run[2])) for name, _, *run in rows if run})


def render(known: dict[str, int], entries: dict[str, Entry]) -> str:
    runs = {name: f" {one.time} {one.outcome} {one.seconds}" for name, one in entries.items()}
    return HEAD + "".join(f"{name} {known.get(name, '-')}{runs.get(name, '')}\n" for name in sorted({*known, *runs}))


def update(results: list[str]) -> None:
    known, entries = parse(FILE.read_text(encoding="utf-8"))
    for result in results:
        for case in ElementTree.parse(result).iterfind("testcase[@status='run']"):
            known[case.attrib["name"].split()[0]] = round(float(case.attrib["time"]))
    listed = {name: seconds for name, seconds in known.items() if seconds >= SHORTEST_LISTED or name.partition(".")[0] in GUESSES}
    FILE.write_text(render(listed, entries), encoding="utf-8")


def expected(tests: list[dict[str, Any]], known: dict[str, int], jobs: int) -> tuple[int, int]:
    """Serial tests add up. The others take as long as the longest, those that share a lock, or all of them on `jobs` slots."""
    serial = slots = longest = 0.0
    locked: dict[str, float] = collections.defaultdict(float)
    guessed = 0
    for test in tests:
        name, properties = test["name"].split()[0], {one["name"]: one["value"] for one in test.get("properties", [])}
        stage = name.partition(".")[0]
        guessed += name not in known and stage in GUESSES
        seconds = known.get(name, GUESSES.get(stage, MEAN_UNLISTED))
        if properties.get("RUN_SERIAL"):
            serial += seconds
            continue
        for lock in properties.get("RESOURCE_LOCK", []):
            locked[lock] += seconds
        slots += seconds * min(jobs, properties.get("PROCESSORS", 1)) / jobs
        longest = max(longest, seconds)
    return round(serial + max(slots, longest, *locked.values())), guessed


if __name__ == "__main__":
    if sys.argv[1] == "update":
        update(sys.argv[2:])
    else:
        print(*expected(json.load(sys.stdin)["tests"], parse(FILE.read_text(encoding="utf-8"))[0], int(sys.argv[2])))
