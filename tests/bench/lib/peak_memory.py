#!/usr/bin/env python3
"""Samples the processes of the operator and the bundle on this machine. At SIGTERM it prints the most private memory of each program."""
import collections
import contextlib
import re
import signal
import threading
from pathlib import Path

PROGRAMS = re.compile(r"scalableapp-operator|pgbouncer|pgbackrest|lib/member\.py|(?<=-m )[a-z_.]+")


def sample(peaks: collections.Counter[str]) -> None:
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            command = (process / "cmdline").read_text(errors="replace").replace("\0", " ")
            if command.startswith(("/patroni/", "/usr/bin/scalableapp-operator")) and (program := PROGRAMS.search(command)):
                for kib in re.findall(r"RssAnon:\s+(\d+)", (process / "status").read_text()):
                    peaks[program[0]] = max(peaks[program[0]], int(kib))


def main() -> None:
    stop, peaks = threading.Event(), collections.Counter[str]()
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    while not stop.wait(1):
        sample(peaks)
    print("most memory, MiB:", ", ".join(f"{program} {kib >> 10}" for program, kib in sorted(peaks.items())))


main()
