"""Catalog queries that list a database's objects, and checks that refuse what logical replication cannot copy."""
import re
from typing import Any

from psycopg2 import errors

from .. import sql
from . import Unfit, some, source

LATER_TABLES = "scalableapp_policies"  # the name of the schema that later_tables.py creates, and the prefix of its event triggers
SHARED_TABLES = "scalableapp_shared"  # the name of the schema that shards/shared/lost_key.py creates, and the prefix of its event trigger
IN_EXTENSION = "EXISTS (SELECT FROM pg_depend WHERE classid = '{}'::regclass AND objid = {} AND deptype = 'e')"
# Selects the application's relations. It omits system and temporary relations, and those of extensions and of the migration guard.
RELATIONS = ("pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname !~ '^pg_' AND "
             "nspname NOT IN ('information_schema', 'scalableapp_guard') AND NOT " + IN_EXTENSION.format("pg_class", "c.oid"))
HAS_IDENTITY = ("(relreplident = 'f' OR EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indimmediate AND indisvalid AND "
                "CASE relreplident WHEN 'd' THEN indisprimary WHEN 'i' THEN indisreplident END))")
NO_IDENTITY = {
    f"relkind = 'r' AND NOT {HAS_IDENTITY}":
        "without a primary key, updates of {} would fail at the source: add one, or run ALTER TABLE ... REPLICA IDENTITY FULL"}
UNPUBLISHABLE = {"relkind = 'r' AND relpersistence = 'u'": "unlogged tables are not replicated: run ALTER TABLE ... SET LOGGED for {}"}
IS_HIDDEN = "relkind = 'r' AND row_security_active(c.oid)"
HIDDEN = {IS_HIDDEN: "row-level security would hide rows of {} from the copy: name a second login in `import.replicationSecretName`, with "
                     "REPLICATION, BYPASSRLS and the owner's role"}
NOT_OWNED = {"relkind IN ('r', 'p', 'S') AND NOT pg_has_role(relowner, 'USAGE')":
             "the login does not own {}: run ALTER TABLE ... OWNER TO the owner of the database"}
# These extensions describe the application's tables in their own catalogs, which only their own tools can restore.
IMMOVABLE_EXTENSIONS = ["citus", "timescaledb"]
# Extensions that Cloud SQL, AlloyDB, RDS, Aurora and Azure install for their own use. No image has them, so an import omits them.
OF_PROVIDERS = "(google|alloydb|aws|rds|aurora|apg|azure)_[a-z0-9_]+|azure|pgaadauth"
# Selects the expressions that PostgreSQL evaluates when it stores a row, with their table's OID. The OID 0 stands for any table.
CODE_OF_ROWS = r"""
    SELECT conrelid, conbin::text FROM pg_constraint
    UNION ALL SELECT indrelid, concat(indexprs, indpred) FROM pg_index
    UNION ALL SELECT tgrelid, concat(':funcid ', tgfoid, tgqual) FROM pg_trigger WHERE tgenabled IN ('R', 'A')
    UNION ALL SELECT 0, ':funcid ' || rngsubdiff::oid FROM pg_range"""
# Selects the expressions that PostgreSQL may already evaluate during CREATE TABLE: generated columns and partition keys.
CODE_OF_TABLES = """
    SELECT adrelid, adbin::text FROM pg_attrdef JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum WHERE attgenerated <> ''
    UNION ALL SELECT 0, partexprs::text FROM pg_partitioned_table"""

# The columns that own a sequence, or have it in their default.
SEQUENCE_COLUMNS = """
    SELECT objid AS seqrelid, refobjid AS attrelid, refobjsubid AS attnum FROM pg_depend
    WHERE classid = 'pg_class'::regclass AND refclassid = 'pg_class'::regclass AND refobjsubid > 0
    UNION SELECT refobjid, adrelid, adnum FROM pg_attrdef d JOIN pg_depend ON classid = 'pg_attrdef'::regclass AND objid = d.oid
    WHERE refclassid = 'pg_class'::regclass"""


def relations(cursor: Any, condition: str) -> list[tuple[str, str]]:
    return sql.rows(cursor, f"SELECT nspname, relname FROM {RELATIONS} AND {condition} ORDER BY c.oid")


def tables(cursor: Any, condition: str = "true") -> list[tuple[int, str]]:
    """Returns the OID and the quoted name of each ordinary table or partition. Partitioned tables hold no rows, and are omitted."""
    return sql.rows(cursor, f"SELECT c.oid, c.oid::regclass::text FROM {RELATIONS} AND relkind = 'r' AND {condition} ORDER BY c.oid")


def publishable_tables(cursor: Any) -> dict[int, str]:
    return dict(tables(cursor, "NOT (" + " OR ".join(UNPUBLISHABLE) + ")"))


def columns(cursor: Any, table: str, generated: bool = False) -> str:
    """Returns the quoted column names as one string. They are sorted, because a restore can reorder an inheriting table's columns."""
    return ", ".join(name for name, in sql.rows(
        cursor, "SELECT quote_ident(attname) FROM pg_attribute WHERE attrelid = %s::regclass AND attnum > 0 AND NOT attisdropped AND "
                "(%s OR attgenerated = '') ORDER BY attname", table, generated))


def own_types(cursor: Any) -> dict[str, int]:
    """Returns the user-defined types' OIDs by name. Drivers cache these OIDs, so a shard move has to detect whether they change."""
    return dict(sql.rows(cursor, "SELECT t.oid::regtype::text, t.oid FROM pg_type t LEFT JOIN pg_class c ON c.oid = typrelid "
                                 "WHERE t.oid >= 16384 AND typcategory <> 'A' AND coalesce(relkind, 'c') = 'c'"))


def without_identity(cursor: Any, oids: list[int]) -> list[str]:
    found = sql.rows(cursor, f"SELECT oid::regclass::text FROM pg_class c WHERE oid = ANY(%s::oid[]) AND NOT {HAS_IDENTITY}", oids)
    return [name for name, in found]


def among(oids: list[int]) -> str:
    return "c.oid = ANY('{" + ",".join(map(str, oids)) + "}')"


def refuse(cursor: Any, messages: dict[str, str], only: str = "true") -> None:
    for condition, message in messages.items():
        if found := relations(cursor, f"{condition} AND {only}"):
            raise Unfit(message.format(some([".".join(name) for name in found])))


def check_comparable(cursor: Any, oids: list[int]) -> None:
    """Refuses a keyless table with a column whose type has no `=`, such as json. Without a key, replication finds rows by all columns."""
    for _, table in tables(cursor, among(oids) + " AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indimmediate AND "
                                                 "indisvalid AND (indisprimary OR indisreplident))"):
        try:
            cursor.execute(f"EXPLAIN SELECT DISTINCT {columns(cursor, table) or 1} FROM ONLY {table}")
        except errors.UndefinedFunction as error:
            raise Unfit(f"updates of {table} cannot be replicated without a key ({source.first_line(error)}): add a primary key that "
                        "is not deferrable") from None


def untrusted_functions(cursor: Any, code: str, oids: list[int] | None = None) -> list[str]:
    """Returns the unsafe functions called by the expressions that the query `code` selects. A function is unsafe if a non-superuser owns
    it, or if it is a built-in that runs a query."""
    return [name for name, in sql.rows(
        cursor, rf"SELECT DISTINCT p.oid::regprocedure::text FROM ({code}) AS code (relation, tree), "
                r"regexp_matches(tree, ':(?:op)?funcid (\d+)', 'g') AS called JOIN pg_proc p ON p.oid = called[1]::oid "
                "JOIN pg_roles r ON r.oid = proowner WHERE (%s OR relation = ANY(%s::oid[])) AND (proname ~ '_to_xml|^ts_(stat|rewrite)$' "
                f"OR NOT rolsuper AND NOT {IN_EXTENSION.format('pg_proc', 'p.oid')}) ORDER BY 1", oids is None, [0, *(oids or ())])]


def check_tables(cursor: Any, oids: list[int], target_version: int) -> None:
    """Refuses tables that cannot be replicated. It does not check the replica identity, which is left to the caller."""
    refuse(cursor, {**UNPUBLISHABLE, **NOT_OWNED}, among(oids))
    check_comparable(cursor, oids)
    # Before PostgreSQL 16, replication runs a table's functions, such as those in its constraints, as the subscription's owner. An
    # untrusted function could then point the subscription at another server.
    if target_version < 160000 and (found := untrusted_functions(cursor, f"{CODE_OF_ROWS} UNION ALL {CODE_OF_TABLES}", oids)):
        raise Unfit(f"before PostgreSQL 16, replication would run {some(found)} with more than the application's privileges: use 16 or "
                    "later, or review the function and run ALTER FUNCTION ... OWNER TO postgres")


def check_nothing_stays_behind(cursor: Any) -> None:
    """Raises Unfit if the database has data that replication would not copy: large objects, or unlogged tables that are not empty."""
    refuse(cursor, UNPUBLISHABLE, "pg_relation_size(c.oid) > 0")
    if sql.rows(cursor, "SELECT FROM pg_largeobject_metadata LIMIT 1"):
        raise Unfit("large objects are not replicated: store them as bytea, and remove them with lo_unlink()")


def check_no_jobs(cursor: Any, database: str) -> None:
    """Refuses to move `database` while it has active pg_cron jobs, because they would stay behind and fail. Only the jobs stored in the
    database of `cursor` are checked."""
    if not sql.rows(cursor, "SELECT FROM pg_extension WHERE extname = 'pg_cron'"):
        return
    where = sql.rows(cursor, "SELECT current_database()")[0][0]
    try:
        jobs = [str(number) for number, in sql.rows(cursor, "SELECT jobid FROM cron.job WHERE active AND database = %s", database)]
    except errors.InsufficientPrivilege:
        raise Unfit(f"the login cannot see all jobs of pg_cron in the database {where}, which would stay behind: give the login of "
                    "`import.replicationSecretName` BYPASSRLS, USAGE on the schema cron and SELECT on cron.job") from None
    if jobs:
        raise Unfit(f"pg_cron's job {some(jobs)} in the database {where} would stay behind: move it to `jobs`, or schedule it again after "
                    "the cutover, and run SELECT cron.alter_job(ID, active := false) at the source")


def check_event_functions(cursor: Any) -> None:
    """Refuses event triggers that would run a non-superuser's function during a superuser's DDL."""
    if found := sql.untrusted_event_triggers(cursor):
        raise Unfit(f"an event trigger would run {some(found)} as a superuser: drop the trigger, or review the function and run "
                    "ALTER FUNCTION ... OWNER TO postgres")


def check_schema(origin: Any, target: Any) -> None:
    """Refuses a schema that the target cannot reproduce."""
    extensions = [name for name, in sql.rows(origin, "SELECT extname FROM pg_extension ORDER BY 1") if not re.fullmatch(OF_PROVIDERS, name)]
    available = {name for name, in sql.rows(target, "SELECT name FROM pg_available_extensions")}
    if missing := [name for name in extensions if name not in available]:
        raise Unfit(f"the image lacks the source's extension {some(missing)}: use an image that has it, or drop it at the source")
    if found := [name for name in extensions if name in IMMOVABLE_EXTENSIONS]:
        raise Unfit(f"logical replication cannot carry the catalog of the extension {some(found)}: drop the extension if it is unused")
    if found := [name for name, in sql.rows(origin, "SELECT evtname FROM pg_event_trigger e WHERE evtname NOT IN (%s, %s, %s) AND NOT " +
                                            IN_EXTENSION.format("pg_event_trigger", "e.oid"),
                                            LATER_TABLES + "_start", LATER_TABLES + "_end", SHARED_TABLES + "_end")]:
        raise Unfit(f"the copy of the event trigger {some(found)} would run the application's code as a superuser: drop it, and create "
                    "it again afterwards")
