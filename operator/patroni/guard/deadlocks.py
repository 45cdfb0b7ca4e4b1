"""Finds the sessions of a migration that are in a deadlock.

PostgreSQL checks a session when it has waited for deadlock_timeout, and fails that session. That is usually the application's, so the
guard has to find the deadlock first."""
import time
from typing import Any

from .. import logins, sql

EVERY_SECONDS = 0.025
MODES = ["AccessShareLock", "RowShareLock", "RowExclusiveLock", "ShareUpdateExclusiveLock", "ShareLock", "ShareRowExclusiveLock",
         "ExclusiveLock", "AccessExclusiveLock"]
# A row and a column for each mode. X: they conflict.
CONFLICTS = [".......X",
             "......XX",
             "....XXXX",
             "...XXXXX",
             "..XX.XXX",
             "..XXXXXX",
             ".XXXXXXX",
             "XXXXXXXX"]
# Unlike pg_locks, this view does not hold up the lock manager.
BOTH_WAIT = "SELECT count(DISTINCT usename = %s) = 2 FROM pg_stat_activity WHERE wait_event_type = 'Lock'"
# Not pg_blocking_pids(), which also lists who is ahead in a queue: PostgreSQL resolves such a cycle by reordering, and fails nobody.
CYCLES = """
    WITH RECURSIVE locks AS MATERIALIZED (
        SELECT pid, granted, array_position(%s, mode) AS mode,
               (locktype, database, relation, page, tuple, virtualxid, transactionid, classid, objid, objsubid)::text AS object
        FROM pg_locks),
    waits AS MATERIALIZED (
        SELECT w.pid AS waiter, h.pid AS holder FROM locks w JOIN locks h USING (object)
        WHERE NOT w.granted AND h.granted AND h.pid <> w.pid AND substr((%s::text[])[w.mode], h.mode, 1) = 'X'),
    paths AS (
        SELECT waiter, holder FROM waits JOIN pg_stat_activity ON pid = waiter WHERE usename = %s
        UNION SELECT paths.waiter, waits.holder FROM paths JOIN waits ON waits.waiter = paths.holder)
    SELECT waiter FROM paths WHERE holder = waiter"""


def find(cursor: Any) -> set[int]:
    """Their process IDs."""
    if not sql.rows(cursor, BOTH_WAIT, logins.MIGRATION)[0][0]:
        return set()
    return {pid for pid, in sql.rows(cursor, CYCLES, MODES, CONFLICTS, logins.MIGRATION)}


def wait_for_one(cursor: Any, seconds: float) -> set[int]:
    """Empty if none has formed in that time."""
    end = time.monotonic() + seconds
    while True:
        time.sleep(EVERY_SECONDS)
        if (found := find(cursor)) or time.monotonic() >= end:
            return found
