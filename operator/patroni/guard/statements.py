"""Which statements the running release has sent to this member, according to pg_stat_statements."""
import collections
import contextlib
import dataclasses
import json
import os
from collections.abc import Iterable, Mapping
from typing import Any

from .. import logins, sql
from . import group_of

MOST_CHARACTERS = 8 << 20  # of all texts, because a member has little memory to spare


@dataclasses.dataclass(frozen=True)
class Seen:
    seconds: int  # the period
    calls: Mapping[str, Mapping[str, int]]  # by group of databases and text
    left_out: int = 0  # statements whose text was too long or is lost


def merged(parts: Iterable[Seen]) -> Seen:
    calls: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    seconds = left_out = 0
    for part in parts:
        seconds, left_out = max(seconds, part.seconds), left_out + part.left_out
        for group, counts in part.calls.items():
            calls[group].update(counts)
    return Seen(seconds, calls, left_out)


def extension_schema(cursor: Any) -> str | None:
    """Quoted. None: this server collects no statements. A database of the first release may have got the library later."""
    if not sql.rows(cursor, "SELECT FROM pg_settings WHERE name = 'pg_stat_statements.track' AND setting <> 'none'"):
        return None
    if not sql.rows(cursor, "SELECT pg_is_in_recovery() OR EXISTS (SELECT FROM pg_extension WHERE extname = 'pg_stat_statements')")[0][0]:
        cursor.execute("CREATE EXTENSION IF NOT EXISTS pg_stat_statements SCHEMA public")
    found = sql.rows(cursor, "SELECT extnamespace::regnamespace::text FROM pg_extension WHERE extname = 'pg_stat_statements'")
    return str(found[0][0]) if found else None


def reset_and_now(cursor: Any, schema: str) -> tuple[float, float]:
    reset, now = sql.rows(cursor, "SELECT extract(epoch FROM stats_reset)::float8, extract(epoch FROM now())::float8 "
                                  f"FROM {schema}.pg_stat_statements_info()")[0]
    return reset, now


class Recorder:
    """Notes the call counts when a release has rolled out. They are in a file, because PostgreSQL keeps its own across a restart."""

    def __init__(self, path: str) -> None:
        self._path = path
        self._noted: dict[str, Any] | None = None
        with contextlib.suppress(FileNotFoundError, ValueError), open(path, encoding="utf-8") as file:
            self._noted = json.load(file)

    def follow(self, release: str | None) -> None:
        """None: the application has no guard."""
        if release is None:
            if self._noted is not None:
                self._noted = None
                os.remove(self._path)
            return
        if self._noted is not None and self._noted["release"] == release:
            return
        # When the guard is new, nobody knows since when the release runs, so all that was counted belongs to it.
        noted: dict[str, Any] = {"release": release}
        if self._noted is not None:
            with sql.superuser() as cursor:
                if schema := extension_schema(cursor):
                    noted["reset"], noted["at"] = reset_and_now(cursor, schema)
                    noted["calls"] = dict(sql.rows(cursor, "SELECT concat_ws(' ', userid, dbid, queryid), calls "
                                                           f"FROM {schema}.pg_stat_statements(false) WHERE toplevel"))
        with open(self._path + ".new", "w", encoding="utf-8") as file:
            json.dump(noted, file)
        os.replace(self._path + ".new", self._path)
        self._noted = noted

    def seen(self) -> Seen | None:
        """None: this server collects no statements."""
        with sql.superuser() as cursor:
            if not (schema := extension_schema(cursor)):
                return None
            reset, now = reset_and_now(cursor, schema)
            noted = self._noted if self._noted and self._noted.get("reset") == reset else {"at": reset, "calls": {}}
            # A count that has fallen is that of an entry which was evicted and has come back.
            rows = sql.rows(cursor, f"""
                SELECT datname, calls, CASE WHEN sum(length(query)) OVER (ORDER BY length(query) ROWS UNBOUNDED PRECEDING) <= %s
                                       THEN query END
                FROM (SELECT datname, query, CASE WHEN calls < before THEN calls ELSE calls - coalesce(before, 0) END AS calls
                      FROM {schema}.pg_stat_statements(true) JOIN pg_database d ON d.oid = dbid JOIN pg_roles r ON r.oid = userid
                      LEFT JOIN (SELECT key, value::int8 AS before FROM json_each_text(%s)) noted
                                ON key = concat_ws(' ', userid, dbid, queryid)
                      WHERE toplevel AND NOT rolsuper AND shobj_description(r.oid, 'pg_authid') IS DISTINCT FROM %s) grown
                WHERE calls > 0""", MOST_CHARACTERS, json.dumps(noted["calls"]), logins.MOVER)
        seconds = max(int(now - noted["at"]), 0)
        return merged([Seen(seconds, {}), *(Seen(0, {group: {text: calls}}) if text else Seen(0, {}, 1)
                                            for database, calls, text in rows if (group := group_of(database)))])
