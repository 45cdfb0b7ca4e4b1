"""The recorded durations of tests/durations. Run from the top of the tree.

    durations.py update RESULTS.xml...    records the tests that passed in these JUnit files
    durations.py expected JOBS            reads `ctest --show-only=json-v1`; prints the expected seconds and how many tests are guessed"""
import collections
import json
import pathlib
import sys
import xml.etree.ElementTree as ElementTree
from typing import Any

FILE = pathlib.Path("tests/durations")
HEAD = "# Seconds on 2 CPUs, for tests/run --list. To update: python3 -B tests/lib/durations.py update build/dev/test-logs/results/*.xml\n"
# Unit tests below this many seconds are most of the tests, so they are counted with their mean instead of being listed.
SHORTEST_LISTED, MEAN_UNLISTED = 3, 0.15
GUESSES = {"e2e": 70, "bundle": 60, "component": 60, "cluster": 120, "soak": 1800}


def recorded() -> dict[str, int]:
    lines = (line.split() for line in FILE.read_text(encoding="utf-8").splitlines() if not line.startswith("#"))
    return {name: int(seconds) for seconds, name in lines}


def update(results: list[str]) -> None:
    known = recorded()
    for result in results:
        for case in ElementTree.parse(result).iterfind("testcase[@status='run']"):
            known[case.attrib["name"].split()[0]] = round(float(case.attrib["time"]))
    listed = [name for name in sorted(known) if known[name] >= SHORTEST_LISTED or name.partition(".")[0] in GUESSES]
    FILE.write_text(HEAD + "".join(f"{known[name]} {name}\n" for name in listed), encoding="utf-8")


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
        print(*expected(json.load(sys.stdin)["tests"], recorded(), int(sys.argv[2])))
