"""Tells whether anybody has logged in as the migration's role.

PostgreSQL does not count a role's logins, polling misses short sessions, and a login trigger would run for every client. So the role has
a setting that names the default tablespace. That changes nothing, but each login looks the name up in pg_tablespace, whose scans are
counted. Applications do not scan that table. pg_dump and backups may, which can hide an unused login but never causes a false report."""
from typing import Any

from .. import logins, sql

SETTING = "temp_tablespaces=pg_default"
Reading = tuple[int, str]


def read(cursor: Any) -> Reading | None:
    """Returns a reading, or None if it is unknown, as while a session is open. Two equal readings mean that there was no login between
    them. A crash resets the count, so the reading includes the time of the last reset."""
    found = sql.rows(cursor, "SELECT pg_stat_get_numscans('pg_tablespace'::regclass), pg_stat_get_bgwriter_stat_reset_time()::text "
                             "WHERE current_setting('track_counts')::boolean "
                             "AND NOT EXISTS (SELECT FROM pg_stat_activity WHERE usename = %s)", logins.MIGRATION)
    return (found[0][0], found[0][1]) if found else None
