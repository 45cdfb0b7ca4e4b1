"""The trigger that makes a shard's copy of a table in `sharding.copiedTables` read-only. The original is in the database `app`. The
trigger's presence also marks the copy as one that replication may overwrite."""
from collections.abc import Iterable
from typing import Any

from ... import contract, sql
from ...mover import Problem
from .. import APPLICATION, empty, guards, number_of, records, tables
from ..clusters import Clusters
from . import NAME, inserted, listed

# The trigger function. It lets migrations write, because they run in every shard too. Replication later overwrites what they wrote.
REFUSE = f"""RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$ BEGIN
    IF coalesce(current_setting('{empty.SETTING}', true), '') <> 'on' AND
       (current_setting('{empty.SETTING}', true) = 'off' OR {empty.IS_EXEMPT}) THEN RETURN NULL; END IF;
    RAISE object_not_in_prerequisite_state USING
        MESSAGE = TG_TABLE_NAME || ' is a copy of the table in the database app: write to it with DATABASE_URL';
END $$"""


def protect(cursor: Any, found: Iterable[tables.Table]) -> None:
    """Adds the read-only trigger to the tables. It fires per statement, so it refuses even an UPDATE that matches no row."""
    for table in found:
        guards.define(cursor, "refuse_shared()", REFUSE)
        tables.alter(cursor, table.name, inserted.start_noting(cursor, table) + ";" + ";".join(
            f"CREATE OR REPLACE TRIGGER {NAME} BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON {name} "
            f"EXECUTE FUNCTION {guards.SCHEMA}.refuse_shared()"
            for name in {table.quoted, *table.leaves.values()}), attempts=1)


def shared(cursor: Any, wanted: contract.Tables) -> list[tables.Table]:
    return [table for name in listed(wanted) if (table := tables.find(cursor, name))]


def release_others(cursor: Any, wanted: contract.Tables) -> None:
    """Removes the triggers from the tables that have left `copiedTables`. Their rows stay."""
    oids = [oid for table in shared(cursor, wanted) for oid in (table.oid, *table.leaves)]
    for name, in sql.rows(cursor, "SELECT tgrelid::regclass::text FROM pg_trigger WHERE tgname = %s AND tgrelid <> ALL(%s::oid[])",
                          NAME, oids):
        tables.alter(cursor, name, f"DROP TRIGGER {NAME} ON {name}", attempts=1)
    inserted.keep_only(cursor, oids)


def overwrite(clusters: Clusters, wanted: contract.Tables, name: str) -> dict[str, Any]:
    """Implements the plugin's `shards overwrite`. It lets replication overwrite each shard's copy of the table, and clears the recorded ID
    conflicts (inserted.py). A WAL message then makes replication compare the copies with the original and correct them."""
    if name.removeprefix("public.") not in listed(wanted):
        raise Problem(f"{name} is not replicated: name a table of `sharding.copiedTables`")
    shards = [record for record in records.locate(clusters.records).values()
              if number_of(record.name) is not None and not record.is_in_app]
    try:
        for record in shards:
            with clusters[record.cluster].connect(record.name) as cursor:
                if table := tables.find(cursor, name):
                    protect(cursor, [table])
                    inserted.accept(cursor, table)
    finally:
        with clusters[0].connect(APPLICATION) as cursor:
            cursor.execute("SELECT pg_logical_emit_message(true, %s, '')", (NAME,))
    return {"table": name, "shards": len(shards)}
