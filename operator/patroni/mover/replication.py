"""Manages the logical replication subscription that copies a database's rows to another server, for imports and for shard moves."""
import dataclasses
import json
from typing import Any

from .. import server_log, sql
from . import access, source, trial


def subscribe(superuser: Any, name: str, conninfo: str, owner: str, options: str) -> None:
    """Creates the subscription so that its workers do not write as a superuser. From PostgreSQL 16 on, the workers switch to each table's
    owner. In older versions they run as the subscription's owner, so an unprivileged role is made the owner. That role is a superuser just
    for the ALTER SUBSCRIPTION, because PostgreSQL accepts only a superuser as the new owner."""
    superuser.execute("BEGIN")
    superuser.execute(f"CREATE SUBSCRIPTION {name} CONNECTION %s PUBLICATION {name} WITH (create_slot = false, {options})", (conninfo,))
    if superuser.connection.server_version < 160000:
        sql.run(superuser, "ALTER ROLE {0} SUPERUSER; ALTER SUBSCRIPTION {1} OWNER TO {0}; ALTER ROLE {0} NOSUPERUSER",
                access.worker_of(owner), name)
    superuser.execute("COMMIT")


def drop_subscription(superuser: Any, name: str) -> None:
    """Drops the subscription without contacting the source server, so its replication slot stays there. Event triggers do not fire."""
    superuser.execute("SET session_replication_role = replica")
    for command in ("ALTER SUBSCRIPTION {} DISABLE", "ALTER SUBSCRIPTION {} SET (slot_name = NONE)", "DROP SUBSCRIPTION {}"):
        sql.run(superuser, command, name)


@dataclasses.dataclass
class Progress:
    tables: int
    copied: int
    lag_bytes: int
    errors: int  # the number of errors since the subscription was created
    runs: bool


def progress_of(origin: Any, superuser: Any, name: str) -> Progress | None:
    """Returns the replication's progress, or None if the slot or the subscription is lost."""
    lag = source.lag_bytes(origin, name)
    found = sql.rows(superuser, "SELECT oid FROM pg_subscription WHERE subname = %s", name)
    if lag is None or not found:
        return None
    subscription = found[0][0]
    tables, copied = sql.rows(superuser, "SELECT count(*), count(*) FILTER (WHERE srsubstate = 'r') FROM pg_subscription_rel "
                                         "WHERE srsubid = %s", subscription)[0]
    errors = 0 if superuser.connection.server_version < 150000 else sql.rows(
        superuser, "SELECT sum(value::int8)::int8 FROM pg_stat_subscription_stats s, jsonb_each_text(to_jsonb(s)) WHERE subid = %s AND "
                   "key ~ '_error_count$'", subscription)[0][0]  # the counters' names differ between versions
    runs = sql.rows(superuser, "SELECT FROM pg_stat_subscription WHERE subid = %s AND relid IS NULL AND pid IS NOT NULL", subscription)
    return Progress(tables, copied, lag, errors, bool(runs))


def failure(superuser: Any, server: str) -> str:
    """Describes why the replication fails, using the error that server_log.py has recorded."""
    noted = sql.rows(superuser, "SELECT pg_read_file(current_setting('unix_socket_directories') || '/' || %s, 0, 4096, true)",
                     server_log.ERROR_FILE)[0][0]
    if not noted:
        return f"the replication fails: the log of {server} has PostgreSQL's error"
    found = json.loads(noted)
    if not found["table"]:
        return f"the replication fails: {found['error']}"
    return f"the replication of {found['table']} fails: {found['error']}. {trial.remedy_for(found['error'])}"
