"""Tells whether anybody has logged in as the database role for schema migrations.

PostgreSQL does not count a role's logins, polling misses short sessions, and a login trigger would run for every client. So logins are
counted indirectly. The role has a harmless setting (SETTING) that makes each login scan the catalog pg_tablespace, and PostgreSQL counts
those scans. Applications do not scan that catalog. pg_dump and backups may, so an unused role can look used, but never the reverse."""
from typing import Any

from .. import logins, sql

SETTING = "temp_tablespaces=pg_default"
Reading = tuple[int, str]


def read(cursor: Any) -> Reading | None:
    """Returns the scan count of pg_tablespace and the time when the statistics were last reset (a crash resets them). If two readings are
    equal, the role did not log in between them. Returns None while the role has a session, or if `track_counts` is off."""
    found = sql.rows(cursor, "SELECT pg_stat_get_numscans('pg_tablespace'::regclass), pg_stat_get_bgwriter_stat_reset_time()::text "
                             "WHERE current_setting('track_counts')::boolean "
                             "AND NOT EXISTS (SELECT FROM pg_stat_activity WHERE usename = %s)", logins.MIGRATION)
    return (found[0][0], found[0][1]) if found else None
