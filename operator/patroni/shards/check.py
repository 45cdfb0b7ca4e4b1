"""`shards check`: what the schema of `app` has to change before the split, and what will be different afterwards."""
import re
from collections.abc import Iterator
from typing import Any

from .. import contract, estimates, sql
from ..mover import Problem, catalog, single_owner, some
from . import APPLICATION, sequences, tables
from .tables import Table

TEXTS = ("text", "character varying")
WRITES = r"insert\s+into|merge\s+into|update|delete\s+from"
FOREIGN_KEYS = """
    SELECT conname, conrelid, conrelid::regclass::text, confrelid, confrelid::regclass::text,
           ARRAY(SELECT ARRAY[quote_ident(a.attname), quote_ident(b.attname)] FROM unnest(conkey, confkey) AS k (own, other)
                 JOIN pg_attribute a ON a.attrelid = conrelid AND a.attnum = own
                 JOIN pg_attribute b ON b.attrelid = confrelid AND b.attnum = other)
    FROM pg_constraint WHERE contype = 'f' AND conparentid = 0 ORDER BY 3, 1"""
# The code that a write to one of these tables runs, with that of the functions which it names.
CODE_OF_WRITES = """
    SELECT tgrelid::regclass::text, tgname, concat(p.prosrc, ' ', (
        SELECT string_agg(pg_get_functiondef(called.oid), ' ') FROM pg_proc called WHERE called.oid >= 16384 AND prokind IN ('f', 'p')
        AND prolang > 13 AND strpos(p.prosrc, called.proname || '(') > 0))
    FROM pg_trigger JOIN pg_proc p ON p.oid = tgfoid WHERE NOT tgisinternal AND tgenabled IN ('O', 'A') AND tgrelid = ANY(%(oids)s::oid[])
        AND tgname !~ '^scalableapp_' AND tgparentid = 0
    UNION ALL SELECT ev_class::regclass::text, rulename, pg_get_ruledef(oid) FROM pg_rewrite WHERE ev_class = ANY(%(oids)s::oid[])
    ORDER BY 1, 2"""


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


def uses_of_unsharded(cursor: Any, sharded: list[Table], copied: list[Table], verbs: str) -> Iterator[tuple[str, str]]:
    """The trigger or rule, and the table that it names after one of `verbs`. It cannot see names in dynamic SQL."""
    unsharded = {name.rpartition(".")[2].strip('"').lower(): name for name in tables.others(cursor, [*sharded, *copied]).values()}
    for table in (*sharded, *copied):  # of the same name in another schema
        unsharded.pop(table.name.rpartition(".")[2].lower(), None)
    cursor.execute(CODE_OF_WRITES, {"oids": [oid for table in sharded for oid in (table.oid, *table.leaves)]})
    for table, trigger, code in cursor.fetchall():
        named = re.findall(rf'\b(?:{verbs})\s+(?:only\s+)?(?:"?\w+"?\.)?"?(\w+)', re.sub("--.*", "", code).lower())
        for name in sorted(unsharded.keys() & set(named)):
            yield f"{trigger} of {table}", unsharded[name]


def of_policies(cursor: Any, moved: list[Table], oids: list[int]) -> Iterator[str]:
    """A policy that reads an empty table would hide rows without an error, or show too many."""
    unsharded = {name.rpartition(".")[2].strip('"').lower(): name for name in tables.others(cursor, moved).values()}
    for table in moved:  # of the same name in another schema
        unsharded.pop(table.name.rpartition(".")[2].lower(), None)
    for policy, reach in single_owner.reach_of_policies(cursor, APPLICATION, catalog.among(oids)):
        for name in sorted(unsharded.keys() & {name for _, name in reach.privileges}):
            yield (f"the policy {policy} reads {unsharded[name]}, which will be empty in the shards: give that table the key and add it "
                   "to `sharding.tables`, or add it to `sharding.copiedTables` if it never changes")


def of_large_objects(cursor: Any, oids: list[int]) -> Iterator[str]:
    for column, in sql.rows(cursor, "SELECT attrelid::regclass || '.' || attname FROM pg_attribute JOIN pg_type t ON t.oid = atttypid "
                                    "WHERE attrelid = ANY(%s::oid[]) AND attnum > 0 AND 'oid'::regtype IN (t.oid, typbasetype, typelem) "
                                    "AND EXISTS (SELECT FROM pg_largeobject_metadata) ORDER BY 1", oids):
        yield f"{column} can refer to large objects, which would stay in `app`: store them as bytea, with lo_get()"


def objections(cursor: Any, wanted: contract.Tables, count: int, reads_rows: bool) -> list[str]:
    """Changes nothing."""
    if cursor.connection.server_version < 150000:
        return ["a split needs PostgreSQL 15 or later: upgrade with `database.upgradeTo` first"]
    if not wanted.sharded:
        return ["`sharding.tables` is empty: name the tables to split, each with its key"]
    named = [("tables", one.name) for one in wanted.sharded] + [("copiedTables", name) for name in wanted.copied]
    found = [f"the table {name} does not exist: correct `sharding.{field}`, or run the migration that creates it"
             for field, name in named if tables.find(cursor, name) is None]
    sharded, copied = tables.sharded(cursor, wanted.sharded), tables.copied(cursor, wanted)
    oids = [table.oid for table in (*sharded, *copied)]
    found += [f"{table.name} is named twice, or is also copied to every shard: remove one entry" for table in sharded
              if oids.count(table.oid) > 1]
    of_keys = [text for table in sharded for text in of_key(cursor, table)]
    found += [*of_keys, *of_foreign_keys(cursor, sharded, copied, count, reads_rows and not of_keys)]
    found += [f"{trigger} writes to {table}, which stays in `app`: give that table the key and add it to `sharding.tables`, or do that "
              "write in the application" for trigger, table in uses_of_unsharded(cursor, sharded, copied, WRITES)]
    found += of_large_objects(cursor, oids)
    leaves = [oid for table in (*sharded, *copied) for oid in table.leaves]
    found += of_policies(cursor, [*sharded, *copied], [*oids, *leaves])
    try:
        catalog.check_tables(cursor, [*oids, *leaves], cursor.connection.server_version)
        single_owner.check_materialized_views(cursor, APPLICATION, catalog.among([*oids, *leaves]))
        catalog.check_schema(cursor, cursor)
    except Problem as problem:
        found.append(str(problem))
    return found


def of_unique_indexes(cursor: Any, table: Table, distinct: list[str]) -> Iterator[str]:
    for index, in sql.rows(cursor, "SELECT indexrelid::regclass::text FROM pg_index WHERE indrelid = %s AND "
                                   "(indisunique OR indisexclusion) AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = indrelid "
                                   "AND attnum = ANY((indkey::int2[])[0:indnkeyatts - 1]) AND attname = ANY(%s::name[])) ORDER BY 1",
                           table.oid, [table.key, *distinct]):
        yield f"{index} will be unique only within a shard, because it does not include {table.name}.{table.key}"


def warnings(cursor: Any, wanted: contract.Tables, count: int) -> Iterator[str]:
    sharded = tables.sharded(cursor, wanted.sharded)
    for table in sharded:
        distinct = []
        for sequence in sequences.of_tables(cursor, [table]).values():
            if sequence.is_key:
                yield (f"{table.name}.{sequence.column} is the key, so a shard cannot generate it: take new keys from its sequence in "
                       "`app`, and name them in the INSERT")
            elif sequence.is_interleaved(count) or sequence.has_ranges(count):
                distinct.append(sequence.column)
            else:
                yield (f"{table.name}.{sequence.column} will get the same values in several shards: make it and its sequence bigint, "
                       "rising and without MAXVALUE, if that matters")
        yield from of_unique_indexes(cursor, table, distinct)
    if loose := sequences.without_column(cursor):
        yield (f"{some(loose)} will give the same values in several shards: call it in `app`, or run ALTER SEQUENCE ... OWNED BY the "
               "bigint column of a sharded table")
    by_number = [table.name for table in sharded if table.key_type in tables.INTEGERS]
    if by_number and (by_text := [table.name for table in sharded if table.key_type in TEXTS]):
        yield (f"the key 42 of {some(by_number)} and the key '42' of {some(by_text)} are in different shards: give the columns one "
               "type if they mean the same")
    for trigger, name in uses_of_unsharded(cursor, sharded, tables.copied(cursor, wanted), "from|join"):
        yield f"{trigger} reads {name}, which will be empty in the shards: add it to `sharding.copiedTables` if it never changes"


def estimate(cursor: Any, wanted: contract.Tables, count: int) -> str:
    sharded = [oid for table in tables.with_key(cursor, wanted.sharded) for oid in table.leaves]
    copied = [oid for table in tables.copied(cursor, wanted) for oid in table.leaves]
    heap = sql.rows(cursor, "SELECT coalesce(sum(pg_relation_size(o)), 0) FROM unnest(%s::oid[]) o", sharded)[0][0]
    return estimates.of_split(int(heap), tables.total_bytes(cursor, sharded), tables.total_bytes(cursor, copied), count)
