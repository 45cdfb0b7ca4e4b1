"""What a database consists of, and which of it logical replication cannot carry."""
from typing import Any

import sql
from mover import Problem, some

# Without what belongs to PostgreSQL, to an extension or to a session.
RELATIONS = ("pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname !~ '^pg_' AND nspname <> 'information_schema' "
             "AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')")
HAS_IDENTITY = ("(relreplident = 'f' OR EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indimmediate AND indisvalid AND "
                "CASE relreplident WHEN 'd' THEN indisprimary WHEN 'i' THEN indisreplident END))")
NO_IDENTITY = {
    f"relkind = 'r' AND NOT {HAS_IDENTITY}":
        "without a primary key, updates of {} would fail at the source: add one, or run ALTER TABLE ... REPLICA IDENTITY FULL"}
UNREPLICABLE = {
    "relkind = 'r' AND relpersistence = 'u'": "unlogged tables are not replicated: run ALTER TABLE ... SET LOGGED for {}",
    "relkind = 'r' AND relforcerowsecurity":
        "forced row-level security would hide rows of {}: run ALTER TABLE ... NO FORCE ROW LEVEL SECURITY until it has moved",
    "relkind IN ('r', 'p', 'S') AND NOT pg_has_role(relowner, 'USAGE')": "the login does not own {}: grant it the owner's role"}
# By names and definitions, because REINDEX, TRUNCATE and VACUUM FULL change IDs and no schema.
DEFINITIONS = f"""
    WITH r AS (SELECT c.oid, nspname || '.' || relname AS name, relkind, relpersistence, relreplident, relrowsecurity,
                      relforcerowsecurity FROM {RELATIONS} AND relname !~ '_cc(new|old)[0-9]*$')
    SELECT concat_ws(' ', name, relkind, relpersistence, relreplident, relrowsecurity, relforcerowsecurity,
                     CASE WHEN relkind <> 'i' THEN oid END) FROM r
    UNION ALL SELECT concat_ws(' ', name, attname, atttypid, atttypmod, attnotnull) FROM r JOIN pg_attribute ON attrelid = r.oid
              WHERE attnum > 0
    UNION ALL SELECT concat_ws(' ', name, d.oid) FROM r JOIN pg_attrdef d ON adrelid = r.oid
    UNION ALL SELECT concat_ws(' ', name, conname) FROM r JOIN pg_constraint ON conrelid = r.oid
    UNION ALL SELECT concat_ws(' ', name, t.oid, tgenabled) FROM r JOIN pg_trigger t ON tgrelid = r.oid
    UNION ALL SELECT concat_ws(' ', name, md5(ev_action::text)) FROM r JOIN pg_rewrite ON ev_class = r.oid
    UNION ALL SELECT concat_ws(' ', name, p.oid) FROM r JOIN pg_policy p ON polrelid = r.oid
    UNION ALL SELECT concat_ws(' ', name, inhparent) FROM r JOIN pg_inherits ON inhrelid = r.oid WHERE relkind <> 'i'
    UNION ALL SELECT concat_ws(' ', p.oid, md5(prosrc)) FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace
              WHERE p.oid >= 16384 AND nspname !~ '^pg_'
    UNION ALL SELECT concat_ws(' ', enumtypid, enumlabel) FROM pg_enum
    UNION ALL SELECT 'large objects' WHERE EXISTS (SELECT FROM pg_largeobject_metadata)"""


def relations(cursor: Any, condition: str) -> list[tuple[str, str]]:
    """By age, so a materialized view of a restored schema comes after those that it reads."""
    return sql.rows(cursor, f"SELECT nspname, relname FROM {RELATIONS} AND {condition} ORDER BY c.oid")


def fingerprint(cursor: Any) -> str:
    """Changes with the schema. No DDL is replicated, so a new table would be left behind without a sign."""
    return str(sql.rows(cursor, f"SELECT md5(concat(string_agg(line, ',' ORDER BY line))) FROM ({DEFINITIONS}) AS lines (line)")[0][0])


def tables(cursor: Any) -> list[tuple[int, str]]:
    """The ID and the quoted name of each that has rows of its own."""
    return sql.rows(cursor, f"SELECT c.oid, c.oid::regclass::text FROM {RELATIONS} AND relkind = 'r' ORDER BY c.oid")


def without_identity(cursor: Any, oids: list[int]) -> list[str]:
    found = sql.rows(cursor, f"SELECT oid::regclass::text FROM pg_class c WHERE oid = ANY(%s::oid[]) AND NOT {HAS_IDENTITY}", oids)
    return [name for name, in found]


def refuse(cursor: Any, messages: dict[str, str], among: str = "true") -> None:
    for condition, message in messages.items():
        if found := relations(cursor, f"{condition} AND {among}"):
            raise Problem(message.format(some([".".join(name) for name in found])))


def check_tables(cursor: Any, oids: list[int]) -> None:
    """For a caller that gives them a replica identity itself."""
    refuse(cursor, UNREPLICABLE, "c.oid = ANY('{" + ",".join(map(str, oids)) + "}')")


def check_large_objects(cursor: Any) -> None:
    if sql.rows(cursor, "SELECT FROM pg_largeobject_metadata LIMIT 1"):
        raise Problem("large objects are not replicated: store them as bytea")


def check_replicable(cursor: Any) -> None:
    refuse(cursor, {**NO_IDENTITY, **UNREPLICABLE})
    check_large_objects(cursor)


def check_extensions(source: Any, target: Any) -> None:
    available = {name for name, in sql.rows(target, "SELECT name FROM pg_available_extensions")}
    if missing := [name for name, in sql.rows(source, "SELECT extname FROM pg_extension ORDER BY 1") if name not in available]:
        raise Problem(f"the image lacks the source's extension {some(missing)}: use an image that has it, or drop it at the source")
