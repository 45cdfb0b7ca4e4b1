"""Notices when a shard's rows refer to a shared row that a migration has inserted there, and `app` has given its ID to another row.

To a comparison, that looks like any other change of the row. So a trigger notes what is inserted into a copy, in a table of the shard,
which outlasts the mover and moves with the shard."""
import json
from collections.abc import Iterable
from typing import Any

from ... import sql
from .. import APPLICATION, guards, tables
from . import Key, writer
from .origin import Origin
from .shapes import Shape, quoted

TRIGGER = "scalableapp_inserted"
NOTES = f"{guards.SCHEMA}.scalableapp_inserted"
BATCH = 1000
CREATE = (f"CREATE TABLE IF NOT EXISTS {NOTES} (copy regclass, id bigint, content text NOT NULL, "
          "is_replaced boolean NOT NULL DEFAULT false, PRIMARY KEY (copy, id))")
# The mover's own writes fire no trigger. An ID without a default, or beyond its sequence, is a fixed one.
# An update counts only while the row is the noted one, because the mover may have overwritten it between two steps of the migration.
NOTE = f"""RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    root regclass := coalesce(pg_partition_root(TG_RELID), TG_RELID);
    key_name name;
    new_id bigint;
BEGIN
    IF TG_OP = 'UPDATE' AND NOT EXISTS (SELECT FROM {NOTES} WHERE copy = root) THEN RETURN NULL; END IF;
    SELECT attname INTO key_name FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[0]
    WHERE indrelid = root AND indisprimary AND indnkeyatts = 1 AND (atthasdef OR attidentity <> '') AND
          atttypid IN ('int2'::regtype, 'int4'::regtype, 'int8'::regtype);
    IF NOT FOUND THEN RETURN NULL; END IF;
    EXECUTE format('SELECT ($1).%I', key_name) INTO new_id USING NEW;
    IF TG_OP = 'UPDATE' THEN
        UPDATE {NOTES} SET content = row_to_json(NEW) WHERE copy = root AND id = new_id AND content = row_to_json(OLD)::text;
    ELSIF (new_id > pg_sequence_last_value(pg_get_serial_sequence(root::text, key_name))) IS NOT TRUE THEN
        INSERT INTO {NOTES} VALUES (root, new_id, row_to_json(NEW)) ON CONFLICT (copy, id) DO UPDATE SET content = excluded.content;
    END IF;
    RETURN NULL;
END $$"""


def start_noting(cursor: Any, table: tables.Table) -> str:
    """Returns the statement that gives the copy its trigger."""
    guards.define(cursor, "note_inserted()", NOTE)
    cursor.execute(f"SET LOCAL ROLE {APPLICATION}; SET LOCAL client_min_messages = warning; {CREATE}")
    return (f"CREATE OR REPLACE TRIGGER {TRIGGER} AFTER INSERT OR UPDATE ON {table.quoted} FOR EACH ROW "
            f"EXECUTE FUNCTION {guards.SCHEMA}.note_inserted()")


def keep_only(cursor: Any, oids: list[int]) -> None:
    """Removes the trigger and the notes of all other tables. A partition's trigger goes with that of its table."""
    for name, in sql.rows(cursor, "SELECT tgrelid::regclass::text FROM pg_trigger WHERE tgname = %s AND tgparentid = 0 AND "
                                  "tgrelid <> ALL(%s::oid[])", TRIGGER, oids):
        tables.alter(cursor, name, f"DROP TRIGGER {TRIGGER} ON {name}", attempts=1)
    if sql.rows(cursor, "SELECT FROM pg_tables WHERE schemaname || '.' || tablename = %s", NOTES):
        cursor.execute(f"DELETE FROM {NOTES} WHERE copy <> ALL(%s::oid[])", (oids,))


def accept(cursor: Any, table: tables.Table) -> None:
    """Ends the warning: the user has checked the rows that still refer to the replaced ones."""
    cursor.execute(f"DELETE FROM {NOTES} WHERE copy = %s::oid AND is_replaced", (table.oid,))


def among(cursor: Any, in_shard: Shape, keys: Iterable[Key]) -> set[Key]:
    """Returns the keys that have a note."""
    return set(keys).intersection(sql.rows(cursor, f"SELECT id::text FROM {NOTES} WHERE copy = %s::oid", in_shard.table.oid))


def replaced(cursor: Any, in_shard: Shape) -> list[int]:
    """Returns the IDs that `app` has given to other rows."""
    return [one for one, in sql.rows(cursor, f"SELECT id FROM {NOTES} WHERE copy = %s::oid AND is_replaced ORDER BY 1", in_shard.table.oid)]


def review(app: Origin, in_app: Shape, cursor: Any, in_shard: Shape) -> None:
    """Deletes the notes of harmless rows, and marks those of replaced ones. Only for a migration that has ended.

    A note stays undecided while `app` has no row with its ID, because a later row can still take that."""
    of_copy = f"copy = {in_shard.table.oid}::oid"
    if not sql.rows(cursor, f"SELECT FROM {NOTES} WHERE {of_copy} LIMIT 1"):
        return
    key = in_app.key[0] if len(in_app.key) == 1 and in_app.types[in_app.key[0]] in tables.INTEGERS else None
    cursor.execute(f"DELETE FROM {NOTES} AS n WHERE {of_copy}" + "".join(
        f" AND NOT EXISTS (SELECT FROM {one.table} AS c WHERE {quoted([column], 'c.')} = n.id)"
        for one in writer.references_to(cursor, in_shard) for column, referred in zip(one.columns, one.referred) if referred == key))
    after = "true"
    while notes := sql.rows(cursor, f"SELECT id, content::json FROM {NOTES} WHERE {of_copy} AND NOT is_replaced AND {after} "
                                    f"ORDER BY id LIMIT {BATCH}"):
        with app.session() as reader:
            same, others = identify(reader, in_app, dict(notes))
        cursor.execute(f"DELETE FROM {NOTES} WHERE {of_copy} AND id = ANY({array(same)}); "
                       f"UPDATE {NOTES} SET is_replaced = true WHERE {of_copy} AND id = ANY({array(others)})")
        after = f"id > {notes[-1][0]}"


def array(ids: Iterable[int]) -> str:
    return f"ARRAY{sorted(ids)}::int8[]"


def identify(reader: Any, in_app: Shape, noted: dict[int, dict[str, Any]]) -> tuple[set[int], set[int]]:
    """Returns the IDs under which `app` has the noted row, and those under which it has another.

    Times, UUIDs and salts differ between two runs of a migration. So a row is the noted one if it is equal except for times and UUIDs,
    or has one of its texts, such as a name. Neither counts if another row matches as well, which may be the migration's own."""
    key = quoted(in_app.key)
    rows = dict(sql.rows(reader, f"SELECT {key}, row_to_json(t.*) FROM {in_app.rows} AS t WHERE {key} = ANY({array(noted)})"))
    others = set(rows)

    def recognize(ids: list[int], columns: list[str], is_rival: str) -> None:
        if ids:
            others.difference_update(one for one, in sql.rows(reader, f"""
                SELECT {key} FROM {in_app.rows} AS t WHERE {key} = ANY({array(ids)}) AND NOT EXISTS (
                    SELECT FROM {in_app.rows} AS r WHERE {is_rival} AND
                        ROW({quoted(columns, 'r.')})::text COLLATE "C" = ROW({quoted(columns, 't.')})::text COLLATE "C")"""))

    def agrees(one: int, column: str) -> bool:
        """Whether a column has its noted value. A column that the migration added after the row has none, and so agrees."""
        return column not in noted[one] or json.dumps(noted[one][column]) == json.dumps(rows[one].get(column))

    timeless = [name for name, kind in in_app.types.items() if name not in in_app.key and not kind.startswith(("time", "date"))]
    stable = [name for name in timeless if in_app.types[name] != "uuid"]
    # An older row may well be equal. The migration's own row comes after the one that has taken its ID.
    recognize([one for one in others if all(agrees(one, name) for name in stable)], stable, f"r.{key} > t.{key}")
    for name in timeless:
        recognize([one for one in others if isinstance(text := noted[one].get(name), str) and text and agrees(one, name)],
                  [name], f"r.{key} <> t.{key}")
    return set(rows) - others, others
