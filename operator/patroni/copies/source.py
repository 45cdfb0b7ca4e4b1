"""Restores a backup into this pod for `kubectl scalableapp copy`, and keeps PostgreSQL running so that `copies.dump` can read it. The pod
exits after IDLE_SECONDS without a dump, so a killed kubectl plugin leaves no copy of the data behind.
Usage: python3 -m copies.source SETTINGS TIME, where TIME is the time to restore, or empty for the newest data."""
import datetime
import fcntl
import json
import os
import signal
import sys
import time

from .. import contract, paths, programs
from ..backup import pgbackrest, recovery, restore

READY = "copy-ready"  # the file in WORK that the readiness probe checks, and that a running dump locks
IDLE_SECONDS = int(os.environ.get("SCALABLEAPP_IDLE_SECONDS", "900"))


def is_being_read() -> bool:
    with open(os.path.join(paths.WORK, READY), "rb") as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return True
    return False


def serve(settings: contract.RehearsalSettings, target: float | None) -> None:
    if missing := programs.find():
        raise recovery.failure("the image has no " + ", ".join(missing))
    configuration = pgbackrest.Configuration("copy")
    configuration.write({**restore.pod_options(settings.repository.host), "pg1-path": settings.data_directory})
    with recovery.recovered(configuration, settings.data_directory, target) as restored:
        restore.remove_certificate()
        paths.write_private(READY, json.dumps(contract.encode(restored)))
        last_read = time.monotonic()
        while time.monotonic() - last_read < IDLE_SECONDS:
            time.sleep(1)
            if is_being_read():
                last_read = time.monotonic()


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))  # process 1 ignores SIGTERM unless it has a handler
    target = datetime.datetime.fromisoformat(sys.argv[2]).timestamp() if sys.argv[2] else None
    try:
        serve(contract.load(contract.RehearsalSettings, sys.argv[1]), target)
    except pgbackrest.Problem as problem:
        paths.report_at_exit(str(problem).replace("`targetTime`", "--time").replace("set `allowDamaged`", "use `restore --allow-damaged`"))
        sys.exit(1)


if __name__ == "__main__":
    main()
