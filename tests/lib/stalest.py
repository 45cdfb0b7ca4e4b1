"""The record of tests/last-passed, and the choice of tests/run --stalest. Run from the top of the tree.

    stalest.py choose MINUTES          reads the names of long tests; prints those that have to run
    stalest.py record RESULTS.xml...   records the long tests that passed or were skipped in these JUnit files"""
import dataclasses
import datetime
import pathlib
import sys
import xml.etree.ElementTree as ElementTree

import durations
from areas import any_of

FILE = pathlib.Path("tests/last-passed")
HEAD = "# When each long test last passed or was skipped, and its seconds. tests/run --stalest and --long write this file: commit it.\n"
UNIT_GUESS = 20
LONG_STAGES = ("soak", "cluster")  # all their tests are long, although tests/long does not name them


@dataclasses.dataclass(frozen=True)
class Entry:
    time: str
    outcome: str  # "passed" or "skipped"
    seconds: int


def parse(text: str) -> dict[str, Entry]:
    lines = (line.split() for line in text.splitlines() if line and not line.startswith("#"))
    return {name: Entry(time, outcome, int(seconds)) for name, time, outcome, seconds in lines}


def render(entries: dict[str, Entry]) -> str:
    return HEAD + "".join(f"{name} {one.time} {one.outcome} {one.seconds}\n" for name, one in sorted(entries.items()))


def choose(tests: list[str], entries: dict[str, Entry], known: dict[str, int], minutes: int) -> list[str]:
    """Oldest first, until the next one does not fit: passing over it would starve the slow tests. The first one always runs."""
    chosen: list[str] = []
    total = 0
    for name in sorted(tests, key=lambda one: (entries[one].time if one in entries else "", not one.startswith("e2e."), one)):
        total += entries[name].seconds if name in entries else known.get(name, durations.GUESSES.get(name.partition(".")[0], UNIT_GUESS))
        if chosen and total > minutes * 60:
            break
        chosen.append(name)
    return chosen


def entries_in(results: str, long_tests: str, now: str) -> dict[str, Entry]:
    """A test that failed is left out, so it stays among the oldest. One that this machine skips would stay there for ever."""
    is_long = any_of(" ".join(line for line in long_tests.splitlines() if not line.startswith("#")))
    out = {}
    for case in ElementTree.fromstring(results).iterfind("testcase"):
        name = case.attrib["name"].split()[0]
        is_skipped = any(one.get("message", "").startswith("SKIP_") for one in case.iterfind("skipped"))
        stage, _, test = name.partition(".")
        if (stage in LONG_STAGES or is_long.fullmatch(test)) and (is_skipped or case.get("status") == "run"):
            out[name] = Entry(now, "skipped" if is_skipped else "passed", round(float(case.attrib["time"])))
    return out


def main(verb: str, *arguments: str) -> None:
    entries = parse(FILE.read_text(encoding="utf-8"))
    if verb == "choose":
        tests = [line.split()[0] for line in sys.stdin]
        print(*choose(tests, entries, durations.recorded(), int(arguments[0])), sep="\n")
        return
    now = datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%MZ")
    long_tests = pathlib.Path("tests/long").read_text(encoding="utf-8")
    for path in map(pathlib.Path, arguments):
        if path.exists():
            entries.update(entries_in(path.read_text(encoding="utf-8"), long_tests, now))
    FILE.write_text(render(entries), encoding="utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
