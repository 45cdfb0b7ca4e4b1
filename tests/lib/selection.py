"""Chooses the tests of tests/run --changed and --resume. Run from the top of the tree.

    selection.py begin STATE SETTINGS [COMMIT]   hashes the tree into the file STATE; with COMMIT, prints what has changed
    selection.py pending STATE LONG [PASSED]     reads test names; prints "POSITION NAME" for those that have to run. LONG lists long tests
    selection.py stamp STATE                     reads test names; prints "NAME KEY" for the file of --resume

The tree is hashed once, before the build, so a file that is edited during the run does not count as tested."""
import hashlib
import json
import pathlib
import sys
from typing import Any

from areas import SHARED, Areas, changed_since

State = dict[str, Any]


def begin(areas: Areas, settings: str, commit: str = "") -> State:
    """`settings`: what else a result depends on, such as the Kubernetes version."""
    state: State = {"settings": settings, "hashes": areas.hashes(), "selected": None}
    if not commit:
        return state
    changed = {path: areas.of_path(path) for path in changed_since(areas.tree, commit)}
    if not changed:
        sys.exit(f"nothing has changed since {commit}: name an earlier commit, as in --changed HEAD~1")
    unlisted = [path for path, found in changed.items() if SHARED in found]
    if unlisted:
        more = f" and {len(unlisted) - 1} more" if len(unlisted) > 1 else ""
        print(f"changed since {commit}: everything is selected, because no area of tests/areas lists {unlisted[0]}{more}")
    else:
        state["selected"] = sorted(set().union(*changed.values()))
        print(f"changed since {commit}: {', '.join(state['selected'])}")
    return state


def key_of(areas: Areas, state: State, test: str) -> str:
    names = sorted(areas.of_test(test) or state["hashes"])
    parts = [state["settings"], *(state["hashes"].get(name, "") for name in (SHARED, *names))]
    return hashlib.sha256(" ".join(parts).encode()).hexdigest()[:16]


def pending(areas: Areas, state: State, tests: list[str], long: str, passed: str = "") -> list[tuple[int, str]]:
    passes = {tuple(line.split()[1:]) for line in passed.splitlines()}
    long_tests = set(long.split())

    def has_to_run(test: str) -> bool:
        if (test, key_of(areas, state, test)) in passes:
            return False
        if state["selected"] is None:
            return True
        own = areas.of_test(test)
        return not own.isdisjoint(state["selected"]) if own else test not in long_tests

    # A name ends at its first blank: GoogleTest appends the value of a parameter.
    return [(position, test) for position, test in enumerate(tests, 1) if has_to_run(test.split()[0])]


def main(verb: str, state_file: str, *rest: str) -> None:
    areas = Areas(pathlib.Path.cwd())
    file = pathlib.Path(state_file)
    if verb == "begin":
        file.write_text(json.dumps(begin(areas, *rest)), encoding="utf-8")
        return
    state, tests = json.loads(file.read_text(encoding="utf-8")), sys.stdin.read().splitlines()
    if verb == "stamp":
        for test in tests:
            print(test, key_of(areas, state, test))
    else:
        for position, test in pending(areas, state, tests, *(pathlib.Path(path).read_text(encoding="utf-8") for path in rest)):
            print(position, test)


if __name__ == "__main__":
    main(*sys.argv[1:])
