"""Installs and removes the commit check (check.sql) in one database of a primary, and reads what it has found."""
import contextlib
import dataclasses
import os
import pathlib
from collections.abc import Iterator, Mapping
from typing import Any

from .. import contract, logins, paths, sql
from ..mover import access, catalog
from . import BREAKS, LONGEST_MESSAGE, SCHEMA, texts

# Only a superuser can create an event trigger, so the schema of its function is not one that the application has made.
IS_INSTALLED = ("SELECT FROM pg_event_trigger JOIN pg_proc p ON p.oid = evtfoid JOIN pg_namespace n ON n.oid = pronamespace "
                f"JOIN pg_roles r ON r.oid = nspowner WHERE evtname = '{SCHEMA}' AND nspname = '{SCHEMA}' AND rolsuper")


@dataclasses.dataclass(frozen=True)
class Basis:
    statements: int
    unchecked: int
    seconds: int


@contextlib.contextmanager
def connect(database: str) -> Iterator[Any]:
    with sql.superuser(database) as cursor:
        cursor.execute("SET session_replication_role = replica; SET client_min_messages = error")  # event triggers do not fire
        yield cursor


def refusal_file(database: str) -> str:
    return os.path.join(paths.SOCKETS, "scalableapp-refusal-" + database)


def installed(database: str, run: str) -> Basis | None:
    with connect(database) as cursor:
        found = sql.rows(cursor, IS_INSTALLED) and sql.rows(cursor, f"SELECT statements, unchecked, seconds FROM {SCHEMA}.run "
                                                                    "WHERE id = %s", run)
    return Basis(*found[0]) if found else None


def search_path(cursor: Any) -> str:
    """The one that a session of the application starts with. cursor: a session that has not set it in its options."""
    found = sql.rows(cursor, "SELECT substr(setting, 13) FROM pg_db_role_setting, unnest(setconfig) setting WHERE setrole = %s::regrole "
                             "AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database())) "
                             "AND starts_with(setting, 'search_path=') ORDER BY setdatabase DESC", logins.OWNER)
    path = (found or sql.rows(cursor, "SELECT reset_val FROM pg_settings WHERE name = 'search_path'"))[0][0]
    return str(path.replace("$user", logins.OWNER))


def covered_columns(as_owner: Any, insert: texts.Insert, path: str) -> list[str]:
    return [name for name, in sql.rows(
        as_owner, f"SELECT attname FROM pg_attribute WHERE attrelid = {SCHEMA}.table_named(%s, %s) AND attnum > 0 AND "
                  f"(%s OR attname = ANY(%s::name[]) OR attname IN (SELECT {SCHEMA}.required(attrelid)))",
        insert.table, path, insert.columns is None, insert.columns or [])]


def install(database: str, run: contract.GuardedRun, calls: Mapping[str, int], seconds: int) -> Basis:
    """calls: of the running release, by text. Keeps the statements that PREPARE accepts now."""
    with contextlib.suppress(FileNotFoundError):
        os.remove(refusal_file(database))
    with connect(database) as cursor, access.local(database, logins.OWNER).connect() as as_owner:
        catalog.check_event_functions(cursor)
        cursor.execute(pathlib.Path(__file__).with_name("check.sql").read_text(encoding="utf-8"))
        path = search_path(as_owner)
        kept, inserts, unchecked = [], [], 0
        for text, count in calls.items():
            query = texts.for_prepare(text)
            problem, relations = sql.rows(as_owner, f"SELECT * FROM {SCHEMA}.probe(%s, %s, true)", query, path)[0] if query else ("", None)
            if not texts.uses_data(text) or (not relations and texts.names_catalog(text)) or (relations == [] and "(" not in text):
                continue  # such as the questions of drivers and poolers
            if problem is not None:
                unchecked += 1
                continue
            kept.append((query, count, relations))
            inserts += [(insert.table, covered_columns(as_owner, insert, path), count) for insert in texts.inserts(text)]
        basis = Basis(len(kept) + unchecked, unchecked, seconds)
        cursor.execute("BEGIN")
        cursor.executemany(f"INSERT INTO {SCHEMA}.statements VALUES (%s, %s, %s::oid[])", kept)
        cursor.executemany(f"INSERT INTO {SCHEMA}.inserts VALUES (%s, %s::name[], %s)", inserts)
        cursor.execute(f"INSERT INTO {SCHEMA}.run VALUES (%s, %s, %s, %s, %s, %s, %s)",
                       (run.id, path, refusal_file(database), run.accept, *dataclasses.astuple(basis)))
        cursor.execute(f"CREATE EVENT TRIGGER {SCHEMA} ON ddl_command_end EXECUTE FUNCTION {SCHEMA}.note_change(); "
                       f"CREATE EVENT TRIGGER {SCHEMA}_drop ON sql_drop EXECUTE FUNCTION {SCHEMA}.note_change(); COMMIT")
    return basis


def set_accept(database: str, accept: bool) -> None:
    with connect(database) as cursor:
        if sql.rows(cursor, IS_INSTALLED):
            cursor.execute(f"UPDATE {SCHEMA}.run SET accept = %s WHERE accept <> %s", (accept, accept))


def refusal(database: str) -> contract.GuardFinding | None:
    try:
        with open(refusal_file(database), encoding="ascii") as file:
            message = bytes.fromhex(file.read()).decode(errors="replace")
    except (FileNotFoundError, ValueError):  # also while it is being written
        return None
    return contract.GuardFinding(database, BREAKS, message, accepted=False) if message else None


def accepted(database: str) -> contract.GuardFinding | None:
    with connect(database) as cursor:
        found = sql.rows(cursor, IS_INSTALLED) and sql.rows(cursor, f"SELECT left(problem, %s) FROM {SCHEMA}.accepted "
                                                                    "WHERE problem IS NOT NULL LIMIT 1", LONGEST_MESSAGE)
    return contract.GuardFinding(database, BREAKS, found[0][0], accepted=True) if found else None


def remove(database: str) -> None:
    with connect(database) as cursor:
        cursor.execute(f"DROP SCHEMA IF EXISTS {SCHEMA} CASCADE")
    with contextlib.suppress(FileNotFoundError):
        os.remove(refusal_file(database))
