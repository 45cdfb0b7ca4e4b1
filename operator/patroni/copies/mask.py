"""The primary's part in the mask of a copy. As a program, it prints the rows that the mask has changed.

While the mask may run, `row_security` is off for every role, so a statement from which a policy would hide rows fails with any driver.
Rows are counted in the tables themselves, because PostgreSQL's statistics include changes that were never committed."""
import collections
import json
import os
from typing import Any

import psycopg2

from .. import logins, sql
from ..mover import Problem, access, catalog
from . import run_program
from .detach import IS_COPY
from .load import read_record, write_record

STARTING, ON, OFF = "Starting", "On", "Off"
BEFORE, RESULT = "mask-before.json", "mask-result.json"  # beside the data directory
IS_ON = "SELECT FROM pg_db_role_setting WHERE setrole = 0 AND setdatabase = 0 AND 'row_security=off' = ANY(setconfig)"
DATABASES = ("SELECT datname, rolname = datname AND NOT rolsuper FROM pg_database JOIN pg_roles r ON r.oid = datdba "
             "WHERE datallowconn AND NOT datistemplate AND datname <> 'postgres' ORDER BY datname <> %s, datname")
TABLES = ("SELECT c.oid::text, c.oid::regclass::text, coalesce(pg_partition_root(c.oid), c.oid::regclass)::text, relforcerowsecurity "
          f"FROM {catalog.RELATIONS} AND relkind IN ('r', 'm') AND relispopulated")
# Each materialized view with what it reads, also through views.
VIEW_SOURCES = """
    WITH RECURSIVE reads AS (
        SELECT oid AS reader, oid AS source FROM pg_class WHERE relkind = 'm' AND relispopulated
        UNION SELECT reader, refobjid FROM reads JOIN pg_rewrite r ON ev_class = source
              JOIN pg_depend ON classid = 'pg_rewrite'::regclass AND objid = r.oid AND refclassid = 'pg_class'::regclass)
    SELECT reader::regclass::text, source::regclass::text FROM reads"""

Counts = dict[str, tuple[str, int | None]]  # by OID: the name, which partitions share, and the rows. None: the owner cannot read them


def record_path(cursor: Any, name: str) -> str:
    return os.path.join(os.path.dirname(sql.rows(cursor, "SHOW data_directory")[0][0]), name)


def count_older_rows(database: str, transaction: int) -> Counts:
    """The rows that were written before that transaction."""
    out: Counts = {}
    with access.local(database, database).connect() as cursor:
        cursor.execute("SET search_path = pg_catalog, pg_temp; SET lock_timeout = '30s'")
        for oid, table, name, is_forced in sql.rows(cursor, TABLES):
            cursor.execute("BEGIN")
            try:
                if is_forced:
                    cursor.execute(f"ALTER TABLE ONLY {table} NO FORCE ROW LEVEL SECURITY")
                out[oid] = name, sql.rows(cursor, f"SELECT count(*) FROM ONLY {table} "
                                                  f"WHERE age(xmin) NOT BETWEEN 0 AND age('{transaction}'::xid)")[0][0]
            except psycopg2.Error:
                out[oid] = name, None
            cursor.execute("ROLLBACK")
    return out


def count_before(cursor: Any) -> dict[str, Any]:
    transaction = int(sql.rows(cursor, "SELECT pg_current_xact_id()::xid")[0][0])
    counts, warnings = {}, []
    for database, has_own_owner in sql.rows(cursor, DATABASES, logins.OWNER):
        if not has_own_owner:
            warnings.append(f"the database {database} is not in `database.databases`, so its rows were not counted")
            continue
        try:
            counts[database] = count_older_rows(database, transaction)
        except (Problem, psycopg2.Error):
            warnings.append(f"the rows of the database {database} could not be counted")
    return {"transaction": transaction, "counts": counts, "warnings": warnings}


def changes_in(database: str, before: Counts, transaction: int, warnings: list[str]) -> list[dict[str, Any]]:
    after = count_older_rows(database, transaction)
    rows: collections.Counter[str] = collections.Counter()
    changed: collections.Counter[str] = collections.Counter()
    for oid, (name, count) in before.items():
        left = after.get(oid, (name, 0))[1]
        if count is None or left is None:
            warnings.append(f"the owner of {database} cannot read all rows of {name}, so the mask may have missed them")
        else:
            rows[name] += count
            changed[name] += max(count - left, 0)
    with sql.superuser(database) as cursor:
        stale = {view for view, source in sql.rows(cursor, VIEW_SOURCES) if changed[source] and rows[view] and not changed[view]}
    warnings += [f"the materialized view {view} of {database} has all its rows from before the mask: refresh it in the mask"
                 for view in sorted(stale)]
    return [{"database": database, "table": name.removeprefix("public."), "changed": changed[name], "rows": count}
            for name, count in sorted(rows.items()) if count]


def count_changes(before: dict[str, Any]) -> dict[str, Any]:
    tables, warnings = [], list(before["warnings"])
    for database, counts in before["counts"].items():
        try:
            tables += changes_in(database, counts, before["transaction"], warnings)
        except (Problem, psycopg2.Error):
            warnings.append(f"the rows of the database {database} could not be counted")
    return {"tables": tables, "warnings": list(dict.fromkeys(warnings))}


class Masking:
    """The operator starts the mask when the tag is On, and releases the data when it is Off again."""

    def __init__(self) -> None:
        self.tag = STARTING if os.environ.get(IS_COPY) else None

    def follow(self, wanted: bool, is_primary: bool) -> None:
        goal = STARTING if not is_primary else ON if wanted else OFF
        if self.tag in (None, goal):
            return
        self.tag = STARTING
        if not is_primary:
            return
        with sql.superuser() as cursor:
            is_on = bool(sql.rows(cursor, IS_ON))
            if wanted and not is_on:
                write_record(record_path(cursor, BEFORE), json.dumps(count_before(cursor)))
                cursor.execute("ALTER ROLE ALL SET row_security = off")
            elif is_on and not wanted:
                if before := read_record(record_path(cursor, BEFORE)):
                    write_record(record_path(cursor, RESULT), json.dumps(count_changes(json.loads(before))))
                cursor.execute("ALTER ROLE ALL RESET row_security")
        self.tag = goal


def read_result() -> dict[str, Any]:
    with sql.superuser() as cursor:
        if not (result := read_record(record_path(cursor, RESULT))):
            raise Problem("this member was not the primary during the whole mask")
    return dict(json.loads(result))


if __name__ == "__main__":
    run_program(read_result)
