"""Pauses databases in PgBouncer. A planned change of a cluster and the move of a shard may hold the same one."""
import contextlib
import logging
import threading
import time

import psycopg2

from . import pgbouncer

logger = logging.getLogger("pooler")


class Holds:
    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._names: dict[str, list[str]] = {}  # by holder

    def hold(self, holder: str, names: list[str], seconds: float) -> bool:
        """True if their open transactions have ended in time. They stay paused either way."""
        with contextlib.suppress(psycopg2.Error, TimeoutError), contextlib.ExitStack() as stack:
            with self._lock:
                self._names[holder] = [name + suffix for name in names for suffix in ("", pgbouncer.READ_SUFFIX)]
                # All at once, because PgBouncer answers only when the database is idle.
                commands = [stack.enter_context(pgbouncer.started("PAUSE " + pgbouncer.quoted(name, '"'), 2, **pgbouncer.ADMIN))
                            for name in self._names[holder]]
            deadline = time.monotonic() + seconds
            return all(pgbouncer.finishes(command.connection, deadline) for command in commands)
        return False

    def has_any(self, names: list[str]) -> bool:
        with self._lock:
            return any(name in held for held in self._names.values() for name in names)

    def release(self, holder: str) -> None:
        with self._lock:
            own = self._names.pop(holder, [])
            for name in set(own).difference(*self._names.values()):
                if not any(pgbouncer.admin("RESUME " + pgbouncer.quoted(name, '"'), 2) for _ in range(3)):
                    logger.error("PgBouncer did not confirm RESUME %s", name)
