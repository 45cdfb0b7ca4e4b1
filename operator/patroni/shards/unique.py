"""Finds the unique and exclusion constraints ("rules") of a sharded table that PostgreSQL can enforce only within each shard."""
from collections.abc import Collection
from typing import Any

from .. import sql
from ..mover import catalog
from . import tables
from .tables import Table

# Selects each unique or exclusion index with the columns that it compares for equality. It skips the partitions of a parent's index.
RULES = """
    SELECT relname, ARRAY(
        SELECT attname::text FROM unnest((indkey::int2[])[0:indnkeyatts - 1]) WITH ORDINALITY AS part (number, place)
        JOIN pg_attribute ON attrelid = indrelid AND attnum = number
        WHERE x.oid IS NULL OR (SELECT oprname FROM pg_operator WHERE oid = conexclop[place]) = '=')
    FROM pg_index JOIN pg_class c ON c.oid = indexrelid LEFT JOIN pg_constraint x ON conindid = indexrelid AND contype = 'x'
    WHERE indrelid = ANY(%s::oid[]) AND (indisunique OR indisexclusion) AND indisvalid AND NOT relispartition AND relname !~ %s
    ORDER BY 1"""
# Selects the column sets whose values cannot repeat in another shard: generated IDs, and foreign keys to sharded tables. A unique
# constraint that includes such a set holds across all shards. Other code checks the IDs' sequences and the referenced tables themselves.
IN_ONE_SHARD = rf"""
    SELECT ARRAY[attname::text] FROM pg_attribute a LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
    WHERE attrelid = %(table)s AND (
        pg_get_expr(adbin, adrelid) ~ '^(\w+\.)?(gen_random_uuid|uuidv[47]|uuid_generate_v[14](mc)?)\(\)$' OR
        (attrelid, attnum) IN (SELECT attrelid, attnum FROM ({catalog.SEQUENCE_COLUMNS}) AS uses JOIN pg_sequence USING (seqrelid)))
    UNION ALL SELECT ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = conrelid AND attnum = ANY(conkey))
    FROM pg_constraint WHERE contype = 'f' AND conrelid = %(table)s AND confrelid = ANY(%(sharded)s::oid[])"""


def within_shard(cursor: Any, table: Table, sharded: Collection[Table]) -> list[str]:
    """Returns the index names, without the schema, of the table's unique and exclusion constraints that hold only within each shard."""
    rules = [(name, set(columns)) for name, columns in sql.rows(cursor, RULES, [table.oid, *table.leaves], tables.OF_OPERATOR)
             if table.key not in columns]
    if not rules:
        return []
    cursor.execute(IN_ONE_SHARD, {"table": table.oid, "sharded": [one.oid for one in sharded]})
    enough = [columns for columns, in cursor.fetchall()]
    return [name for name, columns in rules if not any(map(columns.issuperset, enough))]
