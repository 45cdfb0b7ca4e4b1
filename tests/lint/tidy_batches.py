"""tidy_batches.py FILE...: runs clang-tidy, for tests/lint/tidy.

clang-tidy spends 20 s of each run on the system headers, so the sources of one library are concatenated and checked together.
Unlike #include, that keeps them in the main file, which some checks and the analyzer require. Sources that do not compile
beside the others form another batch. One with a finding is checked again by itself, to report the finding with its own file and line."""
import bisect
import concurrent.futures
import itertools
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

from clang_options import standard_library

BATCH_SIZE = 40
CHECKS = ["--checks=-clang-analyzer-*"] if os.environ.get("TIDY_ANALYZER") == "no" else []
ONLY_COMPILE = "--checks=-*,misc-unused-alias-decls"  # clang-tidy refuses to run without any check


def tidy(source: str, *options: str) -> "subprocess.CompletedProcess[str]":
    command = ["clang-tidy-22", "-p", "build/unbatched", "--quiet", "--extra-arg=-ferror-limit=0", f"--extra-arg={standard_library()}"]
    return subprocess.run([*command, *options, source], capture_output=True, text=True, errors="replace", check=False)


def suspects(sources: list[str], *options: str) -> list[str]:
    """Those with an error when they are checked as one file, which takes the place and the compiler flags of the first."""
    texts = [pathlib.Path(source).read_bytes() + b"\n" for source in sources]
    last_lines = list(itertools.accumulate(text.count(b"\n") for text in texts))
    first = os.path.abspath(sources[0])
    with tempfile.TemporaryDirectory() as folder:
        whole, overlay = pathlib.Path(folder, "whole.cpp"), pathlib.Path(folder, "overlay.json")
        whole.write_bytes(b"".join(texts))
        overlay.write_text(json.dumps({"version": 0, "use-external-names": False,
                                       "roots": [{"type": "file", "name": first, "external-contents": str(whole)}]}))
        result = tidy(first, f"--vfsoverlay={overlay}", *options)
    if result.returncode == 0:
        return []
    places = re.findall(r"^(.+):(\d+):\d+: error: ", result.stdout, re.MULTILINE)
    if not places or any(path != first for path, _ in places):
        return sources
    return sorted({sources[bisect.bisect_left(last_lines, int(line))] for _, line in places})


def without_findings(sources: list[str]) -> list[str]:
    together = sources
    while len(together) > 1 and (colliding := suspects(together, ONLY_COMPILE)):
        together = [source for source in together if source not in colliding]
    if len(together) < 2:
        return []
    found = suspects(together, *CHECKS)
    others = [source for source in sources if source not in together]
    return [source for source in together if source not in found] + without_findings(others)


def report(source: str, findings: str = "", clean: bool = True) -> None:
    print(f"  {source}\n{findings}", end="", flush=True)
    if clean:
        with open(os.environ.get("TIDY_CLEAN", os.devnull), "a", encoding="utf-8") as file:
            file.write(source + "\n")


def check(sources: list[str]) -> bool:
    clean, passed = without_findings(sources), True
    for source in clean:
        report(source)
    for source in sources:
        if source not in clean:
            result = tidy(source, *CHECKS)
            report(source, result.stdout, result.returncode == 0)
            passed &= result.returncode == 0
    return passed


def library_of(source: str) -> list[str]:
    parts = source.split("/")
    return parts[:1] if parts[0] == "chaos" else parts[:2]


def main() -> None:
    libraries = [list(sources) for _, sources in itertools.groupby(sorted(sys.argv[1:]), library_of)]
    batches = [sources[at:at + BATCH_SIZE] for sources in libraries for at in range(0, len(sources), BATCH_SIZE)]
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        sys.exit(0 if all(list(pool.map(check, batches))) else 1)


if __name__ == "__main__":
    main()
