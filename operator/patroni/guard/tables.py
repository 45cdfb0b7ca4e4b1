"""Looks up a database's tables and views in the catalog, by OID or by the name that an SQL statement uses, and caches the results."""
import dataclasses
from typing import Any

from .. import sql
from . import SCHEMA, texts

MOST_SCHEMAS = 50  # the most schemas checked for one table name, because each commit of the migration waits for the check
TABLES = f"""
    SELECT c.oid, nspname, relname, ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0
                                          AND NOT attisdropped ORDER BY attnum), ARRAY(SELECT {SCHEMA}.required(c.oid)::text)
    FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    WHERE c.oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm', 'f') AND relpersistence <> 't' AND nspname <> '{SCHEMA}'"""


@dataclasses.dataclass(frozen=True)
class Table:
    oid: int
    schema: str
    name: str
    columns: list[str]
    required: list[str]  # the columns for which an INSERT must give a value


class Tables:
    def __init__(self, cursor: Any, path: str, chosen: set[str]) -> None:
        """`path` is the search path that the application's sessions start with. `chosen` has the schemas that they add with SET."""
        self._cursor, self._chosen = cursor, chosen
        self._schemas = texts.listed_names(path)
        self._by_oid: dict[int, list[Table]] = {}
        self._by_name: dict[texts.Mention, list[Table]] = {}

    def _read(self, condition: str, *values: Any) -> list[Table]:
        return [Table(*row) for row in sql.rows(self._cursor, f"{TABLES} AND {condition}", *values)]

    def with_oids(self, oids: list[int]) -> list[Table]:
        for oid in set(oids) - self._by_oid.keys():
            self._by_oid[oid] = self._read("c.oid = %s", oid)
        return [table for oid in oids for table in self._by_oid[oid]]

    def meant_by(self, mention: texts.Mention) -> list[Table]:
        """Returns the tables that a name in a statement may refer to. If none is on the default search path, it returns the matches in all
        schemas, because a session may have set another path."""
        if mention not in self._by_name:
            self._by_name[mention] = self._read(
                "%s IN ('', nspname) AND relname = %s ORDER BY array_position(%s::name[], nspname), nspname <> ALL(%s::name[]), c.oid "
                "LIMIT %s", *mention, self._schemas, sorted(self._chosen), MOST_SCHEMAS + 1)
        found = self._by_name[mention]
        if found and self.is_on_path(found[0]):
            return [found[0], *(table for table in found[1:] if table.schema in self._chosen)]
        return found

    def is_on_path(self, table: Table) -> bool:
        return table.schema in self._schemas
