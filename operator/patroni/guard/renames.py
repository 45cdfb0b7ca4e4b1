"""Resets the entries of pg_stat_statements whose text a rename has made stale.

An entry identifies tables and columns by number and keeps its first text. After a rename it counts the calls of the new statement under
the old text, which can no longer be prepared."""
from typing import Any

from .. import sql
from . import group_of, texts
from .databases import guarded_databases

# An object, one of its columns, and what tells it from a successor of the same name. Equal schemas of tenants add no rows.
Name = tuple[str, str, str]
NAMES = """
    SELECT relname, attname, concat(relkind, attnum) FROM pg_class c JOIN pg_attribute ON attrelid = c.oid
    WHERE c.oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm', 'f') AND relpersistence <> 't' AND NOT relispartition AND attnum > 0
      AND NOT attisdropped AND relnamespace::regnamespace::text <> 'scalableapp_guard'
    UNION SELECT typname, '', typtype::text FROM pg_type WHERE oid >= 16384 AND typelem = 0  -- each table has a type too
      AND typnamespace::regnamespace::text !~ '^(pg_temp|scalableapp_guard)'
    UNION SELECT proname, '', 'function' FROM pg_proc WHERE oid >= 16384 AND pronamespace::regnamespace::text <> 'scalableapp_guard'
    UNION SELECT nspname, '', 'schema' FROM pg_namespace"""


def current_names(cursor: Any) -> set[Name]:
    names: set[Name] = set()
    for database in {group_of(name): name for name in guarded_databases(cursor)}.values():
        with sql.superuser(database) as inside:
            names.update(sql.rows(inside, NAMES))
    return names


def reset_stale(cursor: Any, schema: str, gone: set[Name] | None) -> None:
    """Resets the entries that mention a name in `gone`, or all entries if it is None. `schema` is the extension's schema."""
    if gone is not None and not gone:
        return
    patterns = [(texts.word_pattern(name), texts.word_pattern(column or name)) for name, column, _ in gone or ()
                if not column or (name, "", "c") not in (gone or ())]
    # The texts stay in the server, because they can be larger than the agent's memory.
    cursor.execute(f"""
        WITH entries AS MATERIALIZED (SELECT userid, dbid, queryid, query FROM {schema}.pg_stat_statements(true)
                                      JOIN pg_database d ON d.oid = dbid WHERE datname = ANY(%s::name[]) AND queryid <> 0)
        SELECT count({schema}.pg_stat_statements_reset(userid, dbid, queryid))
        FROM (SELECT userid, dbid, queryid FROM entries WHERE %s
              UNION SELECT found.* FROM unnest(%s::text[], %s::text[]) gone(object, part),
                    LATERAL (SELECT userid, dbid, queryid FROM entries WHERE query ~* object AND query ~* part OFFSET 0) found) stale""",
                   (guarded_databases(cursor), gone is None, [one[0] for one in patterns], [one[1] for one in patterns]))
