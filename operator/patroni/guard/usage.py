"""What the running release needs of one database's schema, worked out from its statements before the migration starts."""
import collections
import dataclasses
from collections.abc import Mapping
from typing import Any

from .. import sql
from . import SCHEMA, texts
from .tables import MOST_SCHEMAS, Table, Tables

MOST_PATHS = 3  # the most extra search paths with which a statement is prepared; in further schemas only its names are protected


@dataclasses.dataclass(slots=True)
class Use:
    calls: int = 0
    by_name: bool = False  # named by a statement that could not be prepared


class Usage:
    def __init__(self, as_owner: Any, path: str, calls: Mapping[str, int]) -> None:
        """`path` is the search path that the application's sessions start with. `calls` has the count for each statement text."""
        self._cursor, self._path = as_owner, path
        self._tables = Tables(as_owner, path, {schema for text in calls for schema in texts.schemas_set_by(text)})
        self._prepared: list[tuple[str, str, int, list[int] | None]] = []
        self._inserts: collections.Counter[tuple[int, str, str, tuple[str, ...]]] = collections.Counter()
        # By table and column. The empty name stands for the table itself.
        self._uses: dict[int, dict[str, Use]] = collections.defaultdict(lambda: collections.defaultdict(Use))
        self._omitted: dict[int, set[str]] = collections.defaultdict(set)  # the columns that an INSERT omits, by table
        self._unchecked_kinds: set[int] = set()  # cursors and CALL can have an entry for each call
        self._has_too_many_schemas = False
        self.checked = self.unchecked = 0
        for text, count in calls.items():
            if texts.is_administration(text):
                self.unchecked += not texts.names_catalog(text)
            elif texts.uses_data(text):
                self._add(text, count)

    def _probe(self, query: str, schemas: list[str]) -> dict[str, list[int] | None]:
        """The relations of the statement, for each search path with which PREPARE accepts it."""
        others = [texts.quoted(schema) for schema in schemas]
        default = [self._path] if self._path.strip() else []
        found: dict[str, list[int] | None] = {}
        for path in (self._path, *(", ".join([first, *default, *others]) for first in others)):
            problem, relations = sql.rows(self._cursor, f"SELECT * FROM {SCHEMA}.probe(%s, %s, true)", query, path)[0]
            if problem is None and (relations is None or relations not in found.values()):
                found[path] = relations
        return found

    def _add(self, text: str, calls: int) -> None:
        names, query = texts.names(text), texts.for_prepare(text) or ""
        meant = [self._tables.meant_by(mention) for mention in sorted(names.tables)]
        named = [table for tables in meant for table in tables]
        schemas = list(dict.fromkeys(table.schema for table in named
                                     if ("", table.name) in names.tables and not self._tables.is_on_path(table)))
        probed = self._probe(query, schemas[:MOST_PATHS]) if query else {}
        if not named and not any(probed.values()) and (texts.names_catalog(text) or ([] in probed.values() and "(" not in text)):
            return  # catalog queries, such as those of drivers and poolers
        if probed:
            self.checked += 1
        else:
            self.unchecked += 1
            self._unchecked_kinds.add(hash(names.words))
        for path, relations in probed.items():
            self._prepared.append((query, path, calls, relations))
        reached = named if None in probed.values() else self._tables.with_oids([oid for oids in probed.values() for oid in oids or ()])
        # With a guessed path, PREPARE could find a dropped table in the next schema, so the names are protected too.
        known = {table.name for table in reached}
        by_name = [table for table in named if not probed or (table.schema in schemas and table.name in known)]
        self._has_too_many_schemas |= any(len(tables) > MOST_SCHEMAS for tables in meant)
        inserts = texts.inserts(text)
        for table in {table.oid: table for table in (*reached, *by_name)}.values():
            self._note_columns(table, names, calls, by_name=table in by_name)
            for insert in inserts:
                if texts.listed_names(insert.table) in ([table.name], [table.schema, table.name]):
                    self._note_insert(table, insert, calls)

    def _note_columns(self, table: Table, names: texts.Names, calls: int, by_name: bool) -> None:
        named = {"", *names.columns_of(table.name)}
        for column in ("", *table.columns):
            if column in named or "*" in named:
                use = self._uses[table.oid][column]
                use.calls += calls
                use.by_name |= by_name and column in named

    def _note_insert(self, table: Table, insert: texts.Insert, calls: int) -> None:
        covered = {*insert.given(table.columns), *table.required}
        self._omitted[table.oid].update(set(table.columns) - covered)
        path = self._path if self._tables.is_on_path(table) else texts.quoted(table.schema)
        self._inserts[table.oid, insert.table, path, tuple(sorted(covered))] += calls

    def gaps(self) -> list[str]:
        """Returns warnings about what is unprotected. A few statements that cannot be prepared are normal and cause none."""
        out = []
        kinds = len(self._unchecked_kinds)
        if kinds > self.checked or (kinds >= 5 and 3 * kinds > self.checked):
            out.append("many statements cannot be prepared, so only the tables and columns that they name are protected: try the "
                       "migration on a copy first")
        if self._has_too_many_schemas:
            out.append(f"more than {MOST_SCHEMAS} schemas have the same tables, and only the oldest are checked: migrate those first")
        return out

    def store(self, cursor: Any) -> None:
        """Stores the usage for the commit check. `cursor` is the superuser's, and must not read the application's tables."""
        cursor.execute("BEGIN")
        cursor.executemany(f"INSERT INTO {SCHEMA}.statements VALUES (%s, %s, %s, %s::oid[])", self._prepared)
        cursor.executemany(f"INSERT INTO {SCHEMA}.inserts VALUES (%s, %s, %s, %s::name[], %s)",
                           [(oid, name, path, list(columns), calls) for (oid, name, path, columns), calls in self._inserts.items()])
        cursor.execute("COMMIT")
        for oid, uses in self._uses.items():  # a transaction each, because pg_get_expr() may lock the table
            empty = sql.rows(self._cursor, f"SELECT {SCHEMA}.without_values(%s)", oid)[0][0]
            cursor.execute(f"""
                INSERT INTO {SCHEMA}.uses
                SELECT c.oid, nspname, relname, attname, attnum, calls, by_name, relkind IN ('r', 'p') AND name <> ALL(%s::text[]),
                       name = ANY(%s::text[]) AND atthasdef AND pg_get_expr(adbin, adrelid) !~ '^NULL::'
                FROM unnest(%s::text[], %s::int8[], %s::boolean[]) used(name, calls, by_name)
                JOIN pg_class c ON c.oid = %s JOIN pg_namespace n ON n.oid = relnamespace
                LEFT JOIN pg_attribute ON attrelid = c.oid AND attname = name
                LEFT JOIN pg_attrdef ON adrelid = c.oid AND adnum = attnum""",
                           (empty, list(self._omitted[oid]), list(uses), [use.calls for use in uses.values()],
                            [use.by_name for use in uses.values()], oid))
