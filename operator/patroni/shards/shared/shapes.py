"""Describes a shared table, which is replicated from the database `app` to every shard, and builds SQL for the original and its copies."""
import dataclasses
import json
from collections.abc import Iterable, Sequence
from typing import Any

from ... import contract, sql
from .. import identity, sequences, tables
from . import NAME, Key, listed

# The session settings. The default search_path is needed by the application's triggers, constraints and SQL operators.
SESSION = "SET search_path TO DEFAULT; SET statement_timeout = '60s'; SET lock_timeout = '300ms'"
DETAILS = f"""
    SELECT relkind = 'p', EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND tgname = '{NAME}'), (
        SELECT ARRAY(SELECT attname::text FROM unnest({identity.KEY_COLUMNS}) WITH ORDINALITY AS k (attnum, place)
                     JOIN pg_attribute a ON attrelid = c.oid AND a.attnum = k.attnum ORDER BY place)
        FROM pg_index WHERE indrelid = c.oid AND indisunique AND indisvalid AND indpred IS NULL AND indexprs IS NULL AND NOT EXISTS (
            SELECT FROM pg_attribute WHERE attrelid = c.oid AND attnum = ANY({identity.KEY_COLUMNS}) AND
                                           (attgenerated <> '' OR NOT attnotnull))
        ORDER BY indisreplident DESC, indisprimary DESC, indexrelid LIMIT 1), (
        SELECT json_agg(json_build_array(attname, format_type(atttypid, -1), attidentity = 'a', seqrelid::regclass,
                                         pg_sequence_last_value(seqrelid)) ORDER BY attname)
        FROM pg_attribute LEFT JOIN LATERAL (
            SELECT seqrelid FROM pg_depend JOIN pg_sequence ON seqrelid = objid AND classid = 'pg_class'::regclass
            WHERE refclassid = classid AND refobjid = attrelid AND refobjsubid = attnum AND seqincrement = 1 AND
                  has_table_privilege(seqrelid, 'SELECT') AND has_table_privilege(seqrelid, 'UPDATE') LIMIT 1) AS owned ON true
        WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = '')
    FROM pg_class c WHERE oid = %s"""


def quoted(columns: Iterable[str], prefix: str = "") -> str:
    return ", ".join(prefix + '"' + name.replace('"', '""') + '"' for name in columns)


def as_texts(columns: Iterable[str], prefix: str = "") -> str:
    return "ARRAY[" + ", ".join(quoted([name], prefix) + "::text" for name in columns) + "]::text[]"


def json_literal(value: Iterable[Any]) -> str:
    return sequences.literal(json.dumps(list(value), ensure_ascii=False))


@dataclasses.dataclass(frozen=True)
class Shape:
    table: tables.Table
    rows: str  # the table in a FROM clause: with its partitions, and without the tables that inherit from it
    is_protected: bool  # the table is a read-only copy, which replication may overwrite
    key: tuple[str, ...]
    types: dict[str, str]  # the type of each non-generated column, without its length, so that a cast to it truncates no value
    generated_always: frozenset[str]
    counters: dict[str, tuple[str, int | None]]  # each column's sequence and its last value

    def relation(self, columns: Sequence[str], source: str) -> str:
        """Returns a subquery that turns JSON into rows with these columns. `source` is SQL for an array like [["1","a"],["2","b"]]."""
        listed_columns = ", ".join(f"(r ->> {place})::{self.types[name]} AS {quoted([name])}" for place, name in enumerate(columns))
        return f"(SELECT {listed_columns} FROM pg_catalog.jsonb_array_elements({source}::jsonb) AS r)"

    def has_key_in(self, source: str) -> str:
        """Returns an SQL condition that is true if the key of the row `t` is in the JSON array `source`."""
        return f"({quoted(self.key, 't.')}) IN {self.relation(self.key, source)}" if self.key else "true"

    def between(self, low: Key | None, high: Key | None) -> str:
        """Returns the SQL condition `low` < key <= `high`. A bound that is None is left out."""
        def values(key: Key) -> str:
            return ", ".join(f"{sequences.literal(text)}::{self.types[name]}" for name, text in zip(self.key, key))

        return " AND ".join(f"({quoted(self.key)}) {sign} ({values(key)})" for sign, key in ((">", low), ("<=", high)) if key) or "true"


def describe(cursor: Any, name: str) -> Shape | None:
    table = tables.find(cursor, name)
    found = sql.rows(cursor, DETAILS, table.oid) if table else []
    if table is None or not found:
        return None
    is_partitioned, is_protected, key, columns = found[0]
    columns = columns or []
    return Shape(table, table.quoted if is_partitioned else "ONLY " + table.quoted, is_protected, tuple(key or ()),
                 {column[0]: column[1] for column in columns}, frozenset(column[0] for column in columns if column[2]),
                 {column[0]: (column[3], column[4]) for column in columns if column[3]})


def with_one_key(cursor: Any, wanted: contract.Tables) -> list[tables.Table]:
    """Returns the shared tables whose key is a single column, with that key."""
    found = [shape for name in listed(wanted) if (shape := describe(cursor, name)) and len(shape.key) == 1]
    return tables.with_key(cursor, [contract.ShardedTable(shape.table.name, shape.key[0]) for shape in found])


def hash_of(columns: Sequence[str]) -> str:
    return f'hashtextextended(ROW({quoted(columns)})::text COLLATE "C", 0)'


def checksum(cursor: Any, shape: Shape, columns: Sequence[str], low: Key | None, high: Key | None) -> Any:
    return sql.rows(cursor, f"SELECT count(*), sum({hash_of(columns)}) FROM {shape.rows} WHERE {shape.between(low, high)}")[0]


def hashes(cursor: Any, shape: Shape, columns: Sequence[str], low: Key | None, high: Key | None, most: int) -> dict[Key, int]:
    """Returns each row's hash by key, for the first `most` rows with `low` < key <= `high`."""
    return {tuple(key): value for key, value in sql.rows(
        cursor, f"SELECT {as_texts(shape.key)}, {hash_of(columns)} FROM {shape.rows} AS t WHERE {shape.between(low, high)} "
                f"ORDER BY {quoted(shape.key, 't.')} LIMIT {most}")}
