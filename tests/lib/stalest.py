"""Records the runs of long tests in tests/durations, and chooses the tests of tests/run --stalest. Run from the top of the tree.

    stalest.py choose MINUTES          reads the names of long tests; prints those that have to run
    stalest.py record RESULTS.xml...   records the long tests that passed or were skipped in these JUnit files"""
import datetime
import pathlib
import sys
import xml.etree.ElementTree as ElementTree

from durations import FILE, GUESSES, Entry, parse, render

UNIT_GUESS = 20


def choose(tests: list[str], entries: dict[str, Entry], known: dict[str, int], minutes: int) -> list[str]:
    """Oldest first, until the next one does not fit: passing over it would starve the slow tests. The first one always runs."""
    chosen: list[str] = []
    total = 0
    for name in sorted(tests, key=lambda one: (entries[one].time if one in entries else "", not one.startswith("e2e."), one)):
        total += entries[name].seconds if name in entries else known.get(name, GUESSES.get(name.partition(".")[0], UNIT_GUESS))
        if chosen and total > minutes * 60:
            break
        chosen.append(name)
    return chosen


def entries_in(results: str, now: str) -> dict[str, Entry]:
    """A test that failed is left out, so it stays among the oldest. One that this machine skips would stay there for ever."""
    out = {}
    for case in ElementTree.fromstring(results).iterfind("testcase"):
        name = case.attrib["name"].split()[0]
        is_skipped = any(one.get("message", "").startswith("SKIP_") for one in case.iterfind("skipped"))
        is_long = any("long" in one.attrib["value"].split(";") for one in case.iterfind("properties/property[@name='cmake_labels']"))
        if is_long and (is_skipped or case.get("status") == "run"):
            out[name] = Entry(now, "skipped" if is_skipped else "passed", round(float(case.attrib["time"])))
    return out


def main(verb: str, *arguments: str) -> None:
    known, entries = parse(FILE.read_text(encoding="utf-8"))
    if verb == "choose":
        tests = [line.split()[0] for line in sys.stdin]
        print(*choose(tests, entries, known, int(arguments[0])), sep="\n")
        return
    now = datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%MZ")
    for path in map(pathlib.Path, arguments):
        if path.exists():
            entries.update(entries_in(path.read_text(encoding="utf-8"), now))
    FILE.write_text(render(known, entries), encoding="utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
