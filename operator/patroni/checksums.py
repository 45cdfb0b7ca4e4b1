"""Reports the page checksum failures that this PostgreSQL server has found, in a query or while sending a base backup to a standby."""
import time

from . import contract, sql

EVERY_SECONDS = 15
TIME_STEP_SECONDS = 60  # the least time between updates of the report, because each one rewrites a pod annotation
LAST_FAILURE = ("SELECT coalesce(datname, ''), extract(epoch FROM checksum_last_failure)::float8 FROM pg_stat_database "
                "WHERE checksum_failures > 0 ORDER BY 2 DESC LIMIT 1")


class Watch:
    def __init__(self) -> None:
        self.tag: contract.ChecksumFailureTag | None = None
        self._next = 0.0

    def follow(self, now: float) -> None:
        if now < self._next:
            return
        self._next = now + EVERY_SECONDS
        with sql.superuser() as cursor:
            found = [contract.ChecksumFailureTag(name, int(at)) for name, at in sql.rows(cursor, LAST_FAILURE)]
        if not found or not self.tag or time.time() - self.tag.at >= TIME_STEP_SECONDS:
            self.tag = found[0] if found else None
