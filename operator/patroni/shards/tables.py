"""Looks up the tables that `sharding.tables` and `sharding.copiedTables` name in PostgreSQL's catalog."""
import contextlib
import dataclasses
import time
from collections.abc import Iterable
from typing import Any

from psycopg2 import errors

from .. import contract, sql
from ..mover import Problem, catalog

# Bookkeeping tables of frameworks. Without their rows, a framework would run all its migrations again in each shard.
BOOKKEEPING = ["django_migrations", "django_content_type", "auth_permission", "schema_migrations", "ar_internal_metadata",
               "alembic_version", "flyway_schema_history", "pgmigrations", "_prisma_migrations", "goose_db_version"]
OF_OPERATOR = "^scalableapp_"
INTEGERS = ("smallint", "integer", "bigint")
KEY_TYPES = (*INTEGERS, "text", "character varying", "uuid")


@dataclasses.dataclass(frozen=True)
class Table:
    name: str  # the name as the spec writes it
    oid: int
    quoted: str
    leaves: dict[int, str]  # the quoted names, by OID, of the tables that store the rows: this table, or its partitions
    key: str = ""
    quoted_key: str = ""
    key_type: str = ""  # the type of the shard key; empty if the table has no such column

    def shard_of(self, count: int, row: str = "") -> str:
        """Returns SQL that computes a row's shard number, as operator/cli/database/shards_view.h does in C++. It calls functions such as
        textin() in place of casts, because PostgreSQL forbids casts through text in a publication's row filter."""
        key = row + self.quoted_key
        if self.key_type in INTEGERS:
            return f"mod(mod({key}, {count}) + {count}, {count})"
        text = f"textin(uuid_out({key}))" if self.key_type == "uuid" else key
        return f"mod(int8(bit_in(textout('x' || substr(md5({text}), 1, 8)), 0, 32)), {count})"


def find(cursor: Any, name: str, key: str = "") -> Table | None:
    schema, _, table = name.partition(".") if "." in name else ("public", "", name)
    found = sql.rows(cursor, "SELECT c.oid, c.oid::regclass::text, quote_ident(%s), coalesce(format_type(atttypid, NULL), '') "
                             "FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace "
                             "LEFT JOIN pg_attribute ON attrelid = c.oid AND attname = %s AND attnum > 0 "
                             "WHERE nspname = %s AND relname = %s AND relkind IN ('r', 'p') AND NOT relispartition",
                     key, key, schema, table)
    if not found:
        return None
    oid, quoted, quoted_key, key_type = found[0]
    leaves = sql.rows(cursor, "SELECT oid, oid::regclass::text FROM pg_class WHERE relkind = 'r' AND "
                              "(oid = %s OR oid IN (SELECT relid FROM pg_partition_tree(%s::oid))) ORDER BY 1", oid, oid)
    return Table(name, oid, quoted, dict(leaves), key, quoted_key, key_type)


def sharded(cursor: Any, wanted: Iterable[contract.ShardedTable]) -> list[Table]:
    return [table for one in wanted if (table := find(cursor, one.name, one.key))]


def copied(cursor: Any, wanted: contract.Tables) -> list[Table]:
    found = {table.oid: table for name in (*BOOKKEEPING, *wanted.copied) if (table := find(cursor, name))}
    return list(found.values())


def total_bytes(cursor: Any, oids: Iterable[int]) -> int:
    return int(sql.rows(cursor, "SELECT coalesce(sum(pg_total_relation_size(o)), 0) FROM unnest(%s::oid[]) o", list(oids))[0][0])


def bytes_per_shard(cursor: Any, found: list[Table], count: int) -> int:
    return total_bytes(cursor, (oid for table in found for oid in table.leaves)) // count


def with_key(cursor: Any, wanted: Iterable[contract.ShardedTable]) -> list[Table]:
    return [table for table in sharded(cursor, wanted) if table.key_type in KEY_TYPES]


def others(cursor: Any, known: list[Table]) -> dict[int, str]:
    """Returns the quoted names, by OID, of all tables and partitions other than `known` and the chaos tool's `scalableapp_*` tables."""
    return dict(sql.rows(cursor, f"SELECT c.oid, c.oid::regclass::text FROM {catalog.RELATIONS} AND relkind IN ('r', 'p') AND "
                                 "relname !~ %s AND coalesce(pg_partition_root(c.oid), c.oid) <> ALL(%s::oid[]) ORDER BY 2",
                         OF_OPERATOR, [table.oid for table in known]))


def materialized_views(cursor: Any, oids: Iterable[int]) -> set[int]:
    """Returns the materialized views that read one of the tables, directly or through other views."""
    return {oid for oid, in sql.rows(cursor, """
        WITH RECURSIVE readers (oid) AS (
            SELECT unnest(%s::oid[]) UNION SELECT ev_class FROM readers JOIN pg_depend ON refobjid = readers.oid AND
                refclassid = 'pg_class'::regclass AND classid = 'pg_rewrite'::regclass JOIN pg_rewrite r ON r.oid = objid AND ev_type = '1')
        SELECT oid FROM readers JOIN pg_class USING (oid) WHERE relkind = 'm'""", list(oids))}


def has_rows(cursor: Any, table: str) -> bool:
    """Whether the table has rows. Without the privilege to read the table, any size above zero counts as rows."""
    is_hidden, size = sql.rows(cursor, "SELECT NOT has_table_privilege(oid, 'SELECT'), pg_relation_size(oid) "
                                       "FROM pg_class WHERE oid = %s::regclass", table)[0]
    return bool(size if is_hidden else sql.rows(cursor, f"SELECT FROM {table} LIMIT 1"))


def alter(cursor: Any, table: str, command: str, attempts: int = 3) -> None:
    """Runs DDL with a short lock timeout, because writers queue behind a waiting statement. The timeout is longer while autovacuum runs,
    because autovacuum gives up its lock only after a second."""
    try:
        for attempt in range(attempts):
            time.sleep(attempt)
            with contextlib.suppress(errors.LockNotAvailable, errors.DeadlockDetected):
                cursor.execute(f"SET lock_timeout = '{'1200ms' if is_vacuumed(cursor) else '500ms'}'")
                cursor.execute(command)
                return
    finally:
        cursor.execute("SET lock_timeout = '10s'")
    raise Problem(f"a long transaction holds a lock on {table}: it goes on when that has ended")


def is_vacuumed(cursor: Any) -> bool:
    return bool(sql.rows(cursor, "SELECT FROM pg_locks WHERE mode = 'ShareUpdateExclusiveLock' AND "
                                 "database = (SELECT oid FROM pg_database WHERE datname = current_database()) LIMIT 1"))
