"""python3 -m pooler.main SETTINGS: the program of a pooler pod. It runs PgBouncer and keeps its logins and certificate current."""
import logging
import os
import resource
import signal
import subprocess
import sys
import threading
import time

from .. import certificates, contract, http_api, logins, paths, waits
from ..shards import number_of
from . import failover, freshness, holds, moves, pause, peers, pgbouncer, routes

REFRESH_EVERY_SECONDS = 3


class Configuration:
    def __init__(self, settings: contract.PoolerSettings) -> None:
        self._settings = settings
        self._lock = threading.Lock()
        self._databases: list[pgbouncer.Database] = []
        self._others: list[str] = []
        self._must_reload = False

    def apply(self, databases: list[pgbouncer.Database] | None = None, has_new_certificate: bool = False,
              others: list[str] | None = None) -> None:
        """Raises OSError unless PgBouncer has it afterwards."""
        with self._lock:
            self._databases = self._databases if databases is None else databases
            self._others = self._others if others is None else others
            self._must_reload |= has_new_certificate
            self._must_reload |= pgbouncer.configure(self._settings, self._databases, self._others)
            if self._must_reload and not pgbouncer.admin("RELOAD", 5):
                raise OSError("PgBouncer did not confirm RELOAD")
            self._must_reload = False


def await_first_login(ready: threading.Event, shards: routes.Routes) -> None:
    """A pod is ready once a query has passed through it. It stays ready in a failover, when a refused connection helps nobody."""
    host = "127.0.0.1" if paths.LISTEN == "0.0.0.0" else paths.LISTEN

    def serves() -> bool:
        login = pgbouncer.client_login()
        one_of_each_cluster = {record.cluster: name for name, record in shards.located.items() if number_of(name) is not None}
        return any(pgbouncer.first_row("SELECT 1", 5, host=host, **{**login, "dbname": name}) is not None
                   for name in (login["dbname"], *one_of_each_cluster.values()))

    while not (shards.is_known and serves()):
        time.sleep(1)
    ready.set()


def main() -> None:
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s: %(message)s")
    settings = contract.load(contract.PoolerSettings, sys.argv[1])
    own = certificates.Certificates(list(settings.tls_names), settings.has_signer)
    own.refresh(time.time())
    pgbouncer.configure(settings, [], [])
    # Container runtimes set a soft limit of 1,024 open files, and each client needs one.
    most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    process = subprocess.Popen([os.path.join(paths.BIN, "pgbouncer"), pgbouncer.CONFIGURATION])
    # On SIGINT PgBouncer lets open transactions finish, and starts no new ones.
    signal.signal(signal.SIGTERM, lambda *_: process.send_signal(signal.SIGINT))
    ready, configuration, held = threading.Event(), Configuration(settings), holds.Holds()
    shards = routes.Routes(settings, configuration.apply)
    pauses, moving = pause.Pauses(settings, shards, held), moves.Moves(shards, held)
    threading.Thread(target=shards.follow, daemon=True).start()
    threading.Thread(target=freshness.Freshness().follow, daemon=True).start()
    threading.Thread(target=failover.follow, args=(shards, held), daemon=True).start()
    if settings.peers_host:
        threading.Thread(target=peers.follow, args=(settings.peers_host, lambda found: configuration.apply(others=found)),
                         daemon=True).start()
    threading.Thread(target=await_first_login, args=(ready, shards), daemon=True).start()
    http_api.serve({"GET /ready": lambda _: (200 if ready.is_set() else 503, {}),
                    "GET /live": lambda _: (200 if pgbouncer.admin("SHOW VERSION", 4) else 503, {}),
                    "GET /waits": lambda _: (200, waits.of_pooler(pgbouncer.show("POOLS"))),
                    "POST /pause": pauses.begin, "POST /resume": pauses.end,
                    "POST /routes": moving.refresh, "POST /moves/pause": moving.pause, "POST /moves/resume": moving.resume})
    while True:
        try:
            sys.exit(process.wait(REFRESH_EVERY_SECONDS))
        except subprocess.TimeoutExpired:
            pass
        try:
            binding = logins.read(pgbouncer.MOUNT)
            configuration.apply(has_new_certificate=own.refresh(time.time()))
            logins.report_applied(binding)
        except (OSError, ValueError) as error:
            logging.error("keeping the previous configuration: %s", error)


if __name__ == "__main__":
    main()
