"""The superuser's connection to the server of this pod."""
import contextlib
from collections.abc import Iterator
from typing import Any

import psycopg2
from psycopg2 import extensions, sql

from . import paths

AGENT_SESSION, MOVER_SESSION = "scalableapp-agent", "scalableapp-mover"
OWN_SESSIONS = [AGENT_SESSION, MOVER_SESSION]  # the application_name values of internal sessions, which serve no user request
# The options of internal sessions. They override settings that the application could put on its own database. Commits wait for no standby,
# because these sessions repeat their changes after a failover.
OPTIONS = ("-c search_path=pg_catalog -c synchronous_commit=local -c statement_timeout=0 -c lock_timeout=5s "
           "-c default_transaction_read_only=off -c role=none")
# The prefix of a command that changes a role. Several of the operator's processes may change the same role at once, and without the lock
# PostgreSQL fails one of them with "tuple concurrently updated". The lock blocks no login.
LOCK_ROLES = "LOCK pg_catalog.pg_authid IN SHARE UPDATE EXCLUSIVE MODE; "


@contextlib.contextmanager
def superuser(database: str = "postgres") -> Iterator[Any]:
    with contextlib.closing(psycopg2.connect(host=paths.SOCKETS, user="postgres", dbname=database, connect_timeout=5,
                                             application_name=AGENT_SESSION, options=OPTIONS)) as connection:
        connection.autocommit = True
        yield connection.cursor()


def rows(cursor: Any, query: str, *values: Any) -> list[Any]:
    cursor.execute(query, values or None)
    return list(cursor.fetchall())


def run(cursor: Any, command: str, *names: str) -> None:
    """Runs a command in which each {} becomes one of `names`, quoted as an identifier."""
    cursor.execute(sql.SQL(command).format(*map(sql.Identifier, names)))


def has_own_table(cursor: Any, name: str) -> bool:
    """Whether the table `public.NAME` exists and a superuser owns it. The owner matters on PostgreSQL 14, where any user could have created
    the table before the operator did, and added a harmful trigger."""
    return bool(rows(cursor, "SELECT FROM pg_class JOIN pg_roles r ON r.oid = relowner WHERE pg_class.oid = to_regclass(%s) AND rolsuper",
                     "public." + name))


def reserve_public_schema(cursor: Any) -> None:
    """Keeps other users out of the public schema of the database `postgres`, which has the operator's tables. Needs a primary."""
    if rows(cursor, "SELECT has_schema_privilege('public', 'public', 'CREATE')")[0][0]:
        cursor.execute("REVOKE CREATE ON SCHEMA public FROM PUBLIC")
    for name, oid in rows(cursor, "SELECT relname, c.oid FROM pg_class c JOIN pg_roles r ON r.oid = relowner WHERE NOT rolsuper AND "
                                  "relnamespace = 'public'::regnamespace AND relname ~ '^scalableapp_'"):
        run(cursor, "ALTER TABLE public.{} RENAME TO {}", name, f"untrusted_{oid}")


def untrusted_event_triggers(cursor: Any) -> list[str]:
    """Returns the event trigger functions that a non-superuser owns, and so can replace, but that a superuser's DDL would run. Database
    imports by earlier operator versions left such functions."""
    return [name for name, in rows(cursor, "SELECT evtfoid::regprocedure::text FROM pg_event_trigger JOIN pg_proc p ON p.oid = evtfoid "
                                           "JOIN pg_roles r ON r.oid = proowner WHERE evtenabled <> 'D' AND NOT rolsuper ORDER BY 1")]


def set_password(cursor: Any, role: str, password: str) -> None:
    """Sets a role's password. It sends only the SCRAM verifier, so the password reaches no log."""
    verifier = extensions.encrypt_password(password, role, cursor.connection, "scram-sha-256")
    cursor.execute(sql.SQL(LOCK_ROLES + "ALTER ROLE {} LOGIN PASSWORD {}").format(sql.Identifier(role), sql.Literal(verifier)))
