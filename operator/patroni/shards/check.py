"""`shards check`: what the schema of `app` has to change before the split, and what will be different afterwards."""
from collections.abc import Iterator
from typing import Any

import sql
from mover import Problem, catalog
from shards import tables
from shards.tables import Table

FOREIGN_KEYS = """
    SELECT conname, conrelid, conrelid::regclass::text, confrelid, confrelid::regclass::text,
           ARRAY(SELECT ARRAY[quote_ident(a.attname), quote_ident(b.attname)] FROM unnest(conkey, confkey) AS k (own, other)
                 JOIN pg_attribute a ON a.attrelid = conrelid AND a.attnum = own
                 JOIN pg_attribute b ON b.attrelid = confrelid AND b.attnum = other)
    FROM pg_constraint WHERE contype = 'f' AND conparentid = 0 ORDER BY 3, 1"""


def of_key(cursor: Any, table: Table) -> Iterator[str]:
    column = f"{table.name}.{table.key}"
    if not table.key_type:
        yield f"{table.name} has no column {table.key}: correct its `key` in `sharding.tables`, or add the column"
        return
    if table.key_type not in tables.KEY_TYPES:
        yield f"{column} has the type {table.key_type}: choose a key of an integer type, text, varchar or uuid"
    not_null, generated = sql.rows(cursor, "SELECT attnotnull, attgenerated <> '' FROM pg_attribute WHERE attrelid = %s AND attname = %s",
                                   table.oid, table.key)[0]
    if not not_null:
        yield f"{column} may be null, and such rows belong to no shard: run ALTER TABLE ... ALTER COLUMN ... SET NOT NULL"
    if generated:
        yield f"{column} is a generated column, which is not replicated: run ALTER TABLE ... ALTER COLUMN ... DROP EXPRESSION"
    if sql.rows(cursor, "SELECT FROM pg_inherits JOIN pg_class c ON c.oid = inhparent WHERE relkind = 'r' AND %s IN (inhparent, inhrelid)",
                table.oid):
        yield f"{table.name} uses table inheritance: change it to declarative partitions"


def crosses_shards(cursor: Any, child: Table, parent: Table, columns: list[list[str]], count: int) -> bool:
    joined = " AND ".join(f"c.{own} = p.{other}" for own, other in columns)
    return bool(sql.rows(cursor, f"SELECT FROM {child.quoted} c JOIN {parent.quoted} p ON {joined} "
                                 f"WHERE {child.shard_of(count, 'c.')} <> {parent.shard_of(count, 'p.')} LIMIT 1"))


def of_foreign_keys(cursor: Any, sharded: list[Table], copied: list[Table], count: int, reads_rows: bool) -> Iterator[str]:
    by_oid = {oid: table for table in sharded for oid in (table.oid, *table.leaves)}
    everywhere = {oid for table in copied for oid in (table.oid, *table.leaves)}
    for name, child_oid, child_name, parent_oid, parent_name, columns in sql.rows(cursor, FOREIGN_KEYS):
        child, parent = by_oid.get(child_oid), by_oid.get(parent_oid)
        if parent and not child:
            yield (f"{child_name} refers to the sharded table {parent.name} by {name}: give it the key and add it to "
                   "`sharding.tables`, or drop the constraint")
        elif not parent and parent_oid not in everywhere and (child or child_oid in everywhere):
            yield (f"{child_name} refers to {parent_name}, which stays in `app`, by {name}: drop the constraint, or add that table "
                   "to `sharding.copiedTables` if it never changes")
        elif child and parent and reads_rows and [child.quoted_key, parent.quoted_key] not in columns and \
                crosses_shards(cursor, child, parent, columns, count):
            yield f"rows of {child.name} refer to rows of {parent.name} in other shards by {name}: correct the keys, or drop the constraint"


def objections(cursor: Any, wanted: dict[str, Any], count: int, reads_rows: bool) -> list[str]:
    """wanted: `sharded` and `copied`, as in the spec. Changes nothing."""
    if cursor.connection.server_version < 150000:
        return ["a split needs PostgreSQL 15 or later: upgrade with `database.upgradeTo` first"]
    if not wanted["sharded"]:
        return ["`sharding.tables` is empty: name the tables to split, each with its key"]
    named = [("tables", one["name"]) for one in wanted["sharded"]] + [("copiedTables", name) for name in wanted["copied"]]
    found = [f"the table {name} does not exist: correct `sharding.{field}`, or run the migration that creates it"
             for field, name in named if tables.find(cursor, name) is None]
    sharded, copied = tables.sharded(cursor, wanted["sharded"]), tables.copied(cursor, wanted)
    oids = [table.oid for table in (*sharded, *copied)]
    found += [f"{table.name} is named twice, or is also copied to every shard: remove one entry" for table in sharded
              if oids.count(table.oid) > 1]
    of_keys = [text for table in sharded for text in of_key(cursor, table)]
    found += [*of_keys, *of_foreign_keys(cursor, sharded, copied, count, reads_rows and not of_keys)]
    try:
        catalog.check_tables(cursor, [oid for table in (*sharded, *copied) for oid in table.leaves])
    except Problem as problem:
        found.append(str(problem))
    return found


def warnings(cursor: Any, wanted: dict[str, Any]) -> Iterator[str]:
    for table in tables.sharded(cursor, wanted["sharded"]):
        interleaved = []
        for _, column, is_bigint, _ in tables.sequences(cursor, table):
            if column == table.key:
                yield (f"{table.name}.{column} is the key, so a shard cannot generate it: take new keys from its sequence in `app`, "
                       "and name them in the INSERT")
            elif is_bigint:
                interleaved.append(column)
        for index, in sql.rows(cursor, "SELECT indexrelid::regclass::text FROM pg_index WHERE indrelid = %s AND "
                                       "(indisunique OR indisexclusion) AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = indrelid "
                                       "AND attnum = ANY((indkey::int2[])[0:indnkeyatts - 1]) AND attname = ANY(%s::name[])) ORDER BY 1",
                               table.oid, [table.key, *interleaved]):
            yield f"{index} will be unique only within a shard, because it does not include {table.name}.{table.key}"
