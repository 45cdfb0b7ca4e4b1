"""Lists the databases on this server in which the migration guard (__init__.py) watches schema migrations."""
from typing import Any

from .. import logins, sql
from . import group_of


def guarded_databases(cursor: Any) -> list[str]:
    return [name for name, in sql.rows(cursor, "SELECT datname FROM pg_database WHERE datallowconn AND "
                                               "has_database_privilege(%s, oid, 'CONNECT') ORDER BY 1", logins.OWNER) if group_of(name)]
