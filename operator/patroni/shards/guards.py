"""Keeps rows out of the wrong database. In each shard, a constraint on the shard key refuses the rows of other shards. In the unsharded
database `app`, a trigger refuses writes of rows that have moved to a shard."""
from typing import Any

from .. import contract, sql
from . import APPLICATION, tables
from .tables import Table

SCHEMA = "scalableapp"
KEY_CHECK = "scalableapp_shard"
MOVED = """RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE object_not_in_prerequisite_state USING MESSAGE = 'this row of ' || TG_TABLE_NAME || ' belongs to a shard that has moved',
                                                 HINT = 'Connect with DATABASE_SHARD_URL.';
END $$"""


def define(cursor: Any, function: str, definition: str) -> None:
    """Creates or replaces an SQL function, such as a trigger's, that every role may call. Doing so locks no table."""
    cursor.execute(f"SET LOCAL ROLE {APPLICATION}; SET LOCAL client_min_messages = warning; CREATE SCHEMA IF NOT EXISTS {SCHEMA}; "
                   f"CREATE OR REPLACE FUNCTION {SCHEMA}.{function} {definition}; GRANT EXECUTE ON FUNCTION {SCHEMA}.{function} TO PUBLIC")


def with_trigger(cursor: Any, name: str) -> set[int]:
    return {oid for oid, in sql.rows(cursor, "SELECT tgrelid FROM pg_trigger WHERE tgname = %s AND tgenabled <> 'D'", name)}


def with_key_check(cursor: Any) -> set[int]:
    return {oid for oid, in sql.rows(cursor, "SELECT conrelid FROM pg_constraint WHERE conname = %s", KEY_CHECK)}


def add_key_check(cursor: Any, table: Table, shard: int, count: int) -> bool:
    """Adds the constraint on the shard key, or returns False if the table has rows of other shards. It searches for such rows with a query
    first, because that blocks no writer."""
    belongs = f"{table.shard_of(count)} = {shard}"
    if sql.rows(cursor, f"SELECT FROM {table.quoted} WHERE NOT {belongs} LIMIT 1"):
        return False
    tables.alter(cursor, table.name, f"ALTER TABLE {table.quoted} ADD CONSTRAINT {KEY_CHECK} CHECK ({belongs}) NOT VALID", attempts=1)
    cursor.execute(f"ALTER TABLE {table.quoted} VALIDATE CONSTRAINT {KEY_CHECK}")
    return True


def unsharded(cursor: Any, wanted: contract.Tables) -> dict[int, str]:
    """Returns the names, by OID, of the tables that are neither sharded nor copied to each shard. A table that has the constraint KEY_CHECK
    counts as sharded, even if the spec omits it."""
    named, checked = [*tables.sharded(cursor, wanted.sharded), *tables.copied(cursor, wanted)], with_key_check(cursor)
    return {oid: name for oid, name in tables.others(cursor, named).items() if oid not in checked}


def refuse_inserts(table: Table) -> str:
    """Returns SQL for a trigger that refuses inserts into a sharded table in the unsharded database `app`. The trigger names no column,
    because migrations may change the columns."""
    return f"CREATE OR REPLACE TRIGGER scalableapp_new AFTER INSERT ON {table.quoted} FOR EACH ROW EXECUTE FUNCTION {SCHEMA}.refuse()"
