"""Keeps tests/tested-versions, and compares the operator's default images with it.

    record.py add STAGE IMAGE...   the whole stage has passed with these versions, such as haproxy:3.4.7
    record.py check                every default is a version on which the tests have passed
    record.py check --release      and the tests have passed on no later patch release of its series
"""
import re
import sys
from pathlib import Path

RECORD = Path("tests/tested-versions")
DEFAULTS = Path("operator/api/default_images.h")
# The unit tests start the machine's own RabbitMQ, and only as a peer of our clients.
WITHOUT_UNIT_TESTS = {"rabbitmq"}
UNTESTED = "untested-patch"

Record = dict[str, set[str]]  # the stages, by image


def numbers(image: str) -> tuple[int, ...]:
    return tuple(map(int, image.split(":")[1].split("-")[0].split(".")))


def series(image: str) -> tuple[str, tuple[int, ...]]:
    return image.split(":")[0], numbers(image)[:-1]


def read() -> Record:
    lines = (line.split("#")[0].split() for line in RECORD.read_text(encoding="utf-8").splitlines())
    return {words[0]: set(words[1:]) for words in lines if words}


def add(stage: str, images: list[str]) -> None:
    record, lines = read(), RECORD.read_text(encoding="utf-8").splitlines()
    for image in images:
        if stage not in record.get(image, set()):
            stages = sorted(record.get(image, set()) - {UNTESTED} | {stage}, reverse=True)
            lines = [line for line in lines if line.split()[:1] != [image]] + [" ".join([image, *stages])]
            print(f"{RECORD} now has {image} for the stage {stage}: commit it")
    heading = [line for line in lines if line.startswith("#")]
    RECORD.write_text("\n".join(heading + sorted(set(lines) - set(heading))) + "\n", encoding="utf-8")


def problems(record: Record, default: str, for_release: bool) -> list[str]:
    needed = {"e2e"} if series(default)[0] in WITHOUT_UNIT_TESTS else {"unit", "e2e"}
    passed = [image for image, stages in record.items() if series(image) == series(default) and needed <= stages]
    newest = max(passed, key=numbers, default="")
    if numbers(default) not in map(numbers, passed):
        is_declared = UNTESTED in record.get(default, set()) and newest and numbers(newest) < numbers(default)
        return [] if is_declared else [
            f"the default {default} has no pass of {' and '.join(sorted(needed))} in {RECORD}: "
            + (f"use {newest}, or " if newest else "") + "run .ci/run --record-versions on a machine that gets this version"]
    if for_release and numbers(newest) > numbers(default):
        return [f"the default {default} is behind {newest}, on which the tests have passed: raise it in {DEFAULTS}"]
    return []


def check(for_release: bool) -> int:
    defaults = re.findall(r'\bk\w+Image = "([^"]+)"', DEFAULTS.read_text(encoding="utf-8"))
    found = [problem for default in defaults for problem in problems(read(), default, for_release)]
    for problem in found if defaults else [f"{DEFAULTS} names no default image"]:
        print(problem, file=sys.stderr)
    return 1 if found or not defaults else 0


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["add", stage, *images]:
            add(stage, images)
        case ["check"] | ["check", "--release"]:
            sys.exit(check("--release" in sys.argv))
        case _:
            sys.exit(__doc__)
