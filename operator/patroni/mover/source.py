"""The server that a database leaves: its connections, its publication and slot, and the fence."""
import contextlib
import time
from collections.abc import Iterator
from typing import Any

import psycopg2
from psycopg2 import errors, extensions

import paths
import sql
from mover import Problem, some

# They monitor managed servers, write no application data, and cannot be disconnected.
PROVIDERS_USERS = ["rdsadmin", "cloudsqladmin", "cloudsqlagent", "azuresu", "azure_superuser"]
SESSIONS_END_SECONDS = 5


def first_line(error: psycopg2.Error) -> str:
    return str(error.diag.message_primary or str(error).strip().split("\n")[0])


def text_of(error: Problem | psycopg2.Error) -> str:
    return str(error) if isinstance(error, Problem) else first_line(error)


def parse(uri: str) -> dict[str, str]:
    """libpq's errors quote the URI, and an unescaped character moves a part of the password into another field."""
    try:
        values = dict(extensions.parse_dsn(uri))
    except (psycopg2.Error, ValueError):
        values = {}
    if not all(values.get(name) and "@" not in values[name] for name in ("host", "dbname")) or \
            not values.get("port", "0").replace(",", "").isdigit():
        raise Problem("`uri` must be postgresql://USER:PASSWORD@HOST:PORT/DATABASE, with special characters percent-encoded")
    return values


class Source:
    def __init__(self, name: str, address: dict[str, str], called: str = "the source") -> None:
        """The password goes into a file, so that it reaches no catalog, backup, log or argument."""
        password = address.get("password", "").replace("\\", "\\\\").replace(":", "\\:")
        paths.write_private(name + ".pgpass", f"*:*:*:*:{password}\n")
        self.database, self._called = address["dbname"], called
        self._address = {"connect_timeout": "10", "keepalives_idle": "10", "keepalives_interval": "5", "keepalives_count": "3",
                         **{key: value for key, value in address.items() if key != "password"},
                         "passfile": f"{paths.WORK}/{name}.pgpass", "application_name": "scalableapp-mover"}

    def conninfo(self, **changes: str) -> str:
        return str(extensions.make_dsn(**{**self._address, **changes}))

    @contextlib.contextmanager
    def connect(self, database: str = "") -> Iterator[Any]:
        try:
            connection = psycopg2.connect(self.conninfo(dbname=database or self.database), client_encoding="UTF8")
        except psycopg2.Error as error:
            raise Problem(f"cannot connect to {self._called}: " + first_line(error)) from None
        with contextlib.closing(connection):
            connection.autocommit = True
            cursor = connection.cursor()
            cursor.execute("SET search_path = pg_catalog; SET statement_timeout = 0; SET lock_timeout = '10s'; "
                           "SET synchronous_commit = local")
            yield cursor

    def connect_beside(self) -> contextlib.AbstractContextManager[Any]:
        """A database can only be closed and opened from another one."""
        return self.connect("template1" if self.database == "postgres" else "postgres")

    def set_open(self, is_open: bool) -> str:
        """Unlike a connection limit, this also stops superusers. Returns a position that is after every earlier commit."""
        with self.connect_beside() as cursor:
            sql.run(cursor, "ALTER DATABASE {} ALLOW_CONNECTIONS " + str(is_open), self.database)
            return str(sql.rows(cursor, "SELECT pg_current_wal_flush_lsn()")[0][0])


def sessions(cursor: Any) -> list[tuple[int, str]]:
    return sql.rows(cursor, "SELECT pid, usename FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid() "
                            "AND usename <> ALL(%s::name[]) AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE active_pid = pid)",
                    PROVIDERS_USERS)


def end_sessions(cursor: Any) -> None:
    """A session that was let in just before the fence appears a moment later, so the list has to be empty twice."""
    deadline, empty = time.monotonic() + SESSIONS_END_SECONDS, 0
    while empty < 2:
        found = sessions(cursor)
        empty = 0 if found else empty + 1
        if found and time.monotonic() > deadline:
            raise Problem(f"the source's sessions of {some(sorted({user for _, user in found}))} do not end: stop those clients")
        for pid, user in found:
            try:
                sql.rows(cursor, "SELECT pg_terminate_backend(%s)", pid)
            except errors.InsufficientPrivilege:
                raise Problem(f"the login may not end the source's sessions of {user}: grant it pg_signal_backend, or stop "
                              "that client") from None
        time.sleep(0.1 if empty < 2 else 0)
    if sql.rows(cursor, "SELECT FROM pg_prepared_xacts WHERE database = current_database()"):
        raise Problem("the source has prepared transactions: commit them or roll them back")


def publish(cursor: Any, name: str, tables: list[tuple[str, str]]) -> None:
    listed = " FOR TABLE " + ", ".join(["ONLY {}.{}"] * len(tables)) if tables else ""
    sql.run(cursor, "CREATE PUBLICATION {}" + listed, name, *(part for table in tables for part in table))
    create_slot(cursor, name)


def create_slot(cursor: Any, name: str) -> None:
    cursor.execute("SET lock_timeout = 0")  # the slot waits for the transactions that are open
    sql.rows(cursor, "SELECT pg_create_logical_replication_slot(%s, 'pgoutput')", name)


def system_identifier(cursor: Any) -> str:
    return str(sql.rows(cursor, "SELECT system_identifier::text FROM pg_control_system()")[0][0])


def drop_slots(cursor: Any, name: str, database: str, subscriber: str) -> None:
    """subscriber: its system identifier, with which the slots of its initial copy end."""
    for _ in range(50):
        slots = sql.rows(cursor, "SELECT slot_name FROM pg_replication_slots WHERE slot_name = %s OR (database = %s AND slot_name ~ %s)",
                         name, database, f"^pg_[0-9]+_sync_[0-9]+_{subscriber}$")
        if not slots:
            return
        for slot, in slots:
            with contextlib.suppress(errors.ObjectInUse, errors.UndefinedObject):  # its walsender is still ending
                sql.rows(cursor, "SELECT pg_drop_replication_slot(%s)", slot)
        time.sleep(0.2)
    raise Problem(f"the source's replication slot {name} is still in use")


def lag_bytes(cursor: Any, name: str, position: str | None = None) -> int | None:
    """How far the subscriber is before `position`, or before the end of the WAL. None: the slot is lost."""
    found = sql.rows(cursor, "SELECT (coalesce(%s::pg_lsn, pg_current_wal_flush_lsn()) - confirmed_flush_lsn)::int8 "
                             "FROM pg_replication_slots s WHERE slot_name = %s AND to_jsonb(s) ->> 'wal_status' IS DISTINCT FROM 'lost'",
                     position, name)
    return max(int(found[0][0] or 0), 0) if found else None
