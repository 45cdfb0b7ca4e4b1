"""python3 -m pooler.main SETTINGS: the program of a pooler pod. It runs PgBouncer and keeps its logins and certificate current."""
import json
import logging
import os
import resource
import signal
import subprocess
import sys
import threading
import time
from typing import Any

import certificates
import http_api
import logins
import paths
from pooler import pause, pgbouncer

REFRESH_EVERY_SECONDS = 3


def await_first_login(ready: threading.Event) -> None:
    """A pod is ready once a query has passed through it. It stays ready in a failover, when a refused connection helps nobody."""
    host = "127.0.0.1" if paths.LISTEN == "0.0.0.0" else paths.LISTEN
    while pgbouncer.first_row("SELECT 1", 5, host=host, **pgbouncer.client_login()) is None:
        time.sleep(1)
    ready.set()


def main() -> None:
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s: %(message)s")
    with open(sys.argv[1], encoding="utf-8") as file:
        settings: dict[str, Any] = json.load(file)
    own = certificates.Certificates(settings["tlsNames"])
    own.refresh(time.time())
    pgbouncer.configure(settings)
    # Container runtimes set a soft limit of 1,024 open files, and each client needs one.
    most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    process = subprocess.Popen([os.path.join(paths.BIN, "pgbouncer"), pgbouncer.CONFIGURATION])
    # On SIGINT PgBouncer lets open transactions finish, and starts no new ones.
    signal.signal(signal.SIGTERM, lambda *_: process.send_signal(signal.SIGINT))
    ready, pauses = threading.Event(), pause.Pause(settings)
    threading.Thread(target=await_first_login, args=(ready,), daemon=True).start()
    http_api.serve({"GET /ready": lambda _: (200 if ready.is_set() else 503, {}),
                    "GET /live": lambda _: (200 if pgbouncer.admin("SHOW VERSION", 4) else 503, {}),
                    "POST /pause": pauses.begin, "POST /resume": pauses.end})
    must_reload = False
    while True:
        try:
            sys.exit(process.wait(REFRESH_EVERY_SECONDS))
        except subprocess.TimeoutExpired:
            pass
        try:
            binding = logins.read(pgbouncer.MOUNT)
            must_reload |= own.refresh(time.time()) | pgbouncer.configure(settings)
            must_reload = must_reload and not pgbouncer.admin("RELOAD", 5)
            if not must_reload:
                logins.report_applied(binding)
        except (OSError, ValueError) as error:
            logging.error("keeping the previous configuration: %s", error)


if __name__ == "__main__":
    main()
