"""Makes statements fail on tables that are empty by design: sharded tables in `app`, and unsharded tables in a shard.

A trigger for each statement refuses writes. Reads have no trigger, and a policy or constraint is not evaluated without rows. So each
table also gets a statistics object, whose expression is a call that raises the error. PostgreSQL evaluates that call whenever it plans
a scan of the table, also within a view or a function. `COPY table TO` has no plan and still works, which pg_dump needs."""
import uuid
from collections.abc import Collection, Mapping
from typing import Any

from .. import contract, logins, sql
from . import APPLICATION, guards, tables
from .clusters import Cluster
from .guards import SCHEMA
from .sequences import literal

TRIGGER = "scalableapp_empty"
OLD_TRIGGER = "scalableapp_unsharded"  # the trigger in shards that 0.8 split off; it refuses only the poolers' writes
SETTING = "scalableapp.guards"  # `on` or `off` decides for a session, whatever its login is
AS_CLIENT = "client"  # the value of SETTING for a session that is to be refused whenever the poolers' clients are
NO_MIGRATION = "no migration runs"  # a comment on the mover's role, which every database of a cluster can read
# The queries with which PostgreSQL checks that no row refers to a key, and validates a foreign key.
# The last are its ON DELETE actions, which the replication of a shared table repeats in each shard.
OF_FOREIGN_KEYS = (r"SELECT 1 FROM .* x WHERE \$1.* FOR KEY SHARE OF x|SELECT fk\..* fk LEFT OUTER JOIN |"
                   r'(DELETE FROM|UPDATE) [^\n]*" (SET [^\n]* = (NULL|DEFAULT) )?WHERE \$1[^ ]* OPERATOR\(')
# The bundle's logins have a hyphen. Migrations share the application's direct login with DATABASE_DIRECT_URL, so that login is exempt
# while a migration may run, and on a member's own socket.
IS_EXEMPT = f"""strpos(session_user, '-') > 0 OR (SELECT rolsuper FROM pg_roles WHERE rolname = session_user)
        OR session_user IN ('{logins.OWNER}', '{logins.SECOND}') AND current_setting('application_name') <> 'pg_cron' AND
           (inet_client_addr() IS NULL OR
            shobj_description(to_regrole('"{logins.MOVER}"'), 'pg_authid') IS DISTINCT FROM '{NO_MIGRATION}')"""
# ANALYZE and the build of an index also evaluate the expression. Unlike a query, they lock the table `c` against other maintenance.
# Within a function, the statement is in `callers`, after a quotation mark. The lock may be that of an earlier statement there.
IS_MAINTAINED = """(
        current_query() ~* '(^|[;[:cntrl:]/])[[:space:]]*(create|alter|reindex|vacuum|analy[sz]e|cluster|repack)[[:>:]]' OR
        callers ~* '[;[:cntrl:]/"][[:space:]]*(create([[:space:]]+unique)?[[:space:]]+index|alter|reindex|analy[sz]e|cluster)[[:>:]]')
        AND EXISTS (SELECT FROM pg_locks WHERE pid = pg_backend_pid() AND relation = c.oid AND mode !~ '^(AccessShare|Row)')"""
BODY = f"""
DECLARE
    callers text;
    refused name;
BEGIN
    IF current_setting('{SETTING}', true) IS DISTINCT FROM 'on' THEN
        IF {{is_open}} THEN RETURN NULL; END IF;
        IF current_setting('{SETTING}', true) = 'off' THEN RETURN NULL; END IF;
        IF current_setting('{SETTING}', true) IS DISTINCT FROM '{AS_CLIENT}' AND ({IS_EXEMPT}) THEN RETURN NULL; END IF;
    END IF;
    GET DIAGNOSTICS callers = PG_CONTEXT;
    IF callers ~ {literal(OF_FOREIGN_KEYS)} THEN RETURN NULL; END IF;
    SELECT relname INTO refused FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    WHERE c.oid = {{table}} AND nspname || '.' || relname <> ALL({{spared}}) AND NOT ({{is_maintained}});
    IF NOT FOUND THEN RETURN NULL; END IF;
    RAISE object_not_in_prerequisite_state USING MESSAGE = refused || {{message}}, HINT = {{hint}};
END"""
# Each function's arguments, its type, and the expressions for the table and for its maintenance. The argument is the name of the statistics
# object, because a table can be renamed, and a regclass would block DROP TABLE once LIKE has copied the object.
FUNCTIONS = {"refuse_write": ("", "trigger", "TG_RELID", "false"),
             "refuse_read": ("text", "boolean IMMUTABLE", "(SELECT stxrelid FROM pg_statistic_ext WHERE stxname = $1 LIMIT 1)",
                             IS_MAINTAINED)}
BY_HAND = f"A migration that is run by hand can SET {SETTING} = off."


def note_migration(cluster: Cluster, may_run: bool) -> None:
    """Records whether a migration may run. Call it before the mover confirms its hold, after which the migration starts."""
    wanted = None if may_run else NO_MIGRATION
    if cluster.value("SELECT shobj_description(oid, 'pg_authid') FROM pg_roles WHERE rolname = %s", logins.MOVER) != wanted:
        cluster.cursor.execute(f'BEGIN; SET LOCAL synchronous_commit = local; COMMENT ON ROLE "{logins.MOVER}" IS %s; COMMIT', (wanted,))


def define(cursor: Any, message: str, hint: str, spared: Collection[str] = (), is_open: bool = False) -> None:
    """Defines the guard functions without locking any table. They never refuse the qualified names in `spared`, and with `is_open` they
    refuse only the sessions that ask for it."""
    names = f"ARRAY[{', '.join(map(literal, sorted(spared)))}]::text[]"
    for name, (arguments, result, table, is_maintained) in FUNCTIONS.items():
        body = BODY.format(is_open=is_open, table=table, is_maintained=is_maintained, spared=names,
                           message=literal(message), hint=literal(hint))
        if not sql.rows(cursor, "SELECT FROM pg_proc WHERE oid = to_regproc(%s) AND prosrc = %s", f"{SCHEMA}.{name}", body):
            guards.define(cursor, f"{name}({arguments})",
                          f"RETURNS {result} LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS {literal(body)}")


def define_in_app(cursor: Any, serves_shards: bool) -> None:
    """Defines the guards of `app`. While it serves some shards and has outdated rows of others, only the plugin's psql is refused."""
    if serves_shards:
        define(cursor, " is being split, so app has outdated rows of it: use kubectl scalableapp sql --all-shards",
               f"To use these rows all the same, run SET {SETTING} = off.", is_open=True)
    else:
        define(cursor, " is sharded, so its rows are in the shards: connect with DATABASE_SHARD_URL", BY_HAND)


def statistics(cursor: Any) -> list[tuple[int, str, bool]]:
    """The table and the quoted name of each object that refuses reads, and whether it is the table's own rather than a copy."""
    return sql.rows(cursor, "SELECT stxrelid, format('%%s.%%I', stxnamespace::regnamespace, stxname), stxnamespace = to_regnamespace(%s) "
                            "FROM pg_statistic_ext s JOIN pg_depend ON classid = 'pg_statistic_ext'::regclass AND objid = s.oid "
                            "WHERE refclassid = 'pg_proc'::regclass AND refobjid = to_regproc(%s)", SCHEMA, SCHEMA + ".refuse_read")


def close_only(cursor: Any, wanted: Collection[int], untouched: Collection[int] = ()) -> None:
    """Guards the tables `wanted` with their materialized views, and removes the guards of all others except those of `untouched`."""
    views = tables.materialized_views(cursor, {*wanted} - {*untouched})
    wanted = {*wanted, *views}
    triggered, old, found = guards.with_trigger(cursor, TRIGGER), guards.with_trigger(cursor, OLD_TRIGGER), statistics(cursor)
    unreadable = {oid for oid, _, is_own in found if is_own}
    for oid, table in sql.rows(cursor, "SELECT oid, oid::regclass::text FROM pg_class WHERE oid = ANY(%s::oid[]) AND relpersistence <> 't' "
                                       "AND pg_has_role(%s, relowner, 'USAGE') ORDER BY 1",
                               list({*wanted, *triggered, *old, *(one[0] for one in found)} - {*untouched}), APPLICATION):
        commands = [f"DROP STATISTICS {name}" for owner, name, is_own in found if owner == oid and not (is_own and oid in wanted)]
        if oid in old:
            commands.append(f"DROP TRIGGER {OLD_TRIGGER} ON {table}")
        if oid in triggered and oid not in wanted:
            commands.append(f"DROP TRIGGER {TRIGGER} ON {table}")
        if oid in wanted and oid not in triggered and oid not in views:
            commands.append(f"CREATE OR REPLACE TRIGGER {TRIGGER} BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON {table} "
                            f"EXECUTE FUNCTION {SCHEMA}.refuse_write()")
        if oid in wanted and oid not in unreadable:
            name = "empty_" + uuid.uuid4().hex
            commands.append(f"CREATE STATISTICS {SCHEMA}.{name} ON ({SCHEMA}.refuse_read('{name}')) FROM {table}; "
                            f"ALTER STATISTICS {SCHEMA}.{name} SET STATISTICS 0")
        if commands:
            tables.alter(cursor, table, "; ".join([f"SET LOCAL ROLE {APPLICATION}", *commands]), attempts=1)


def close_in_app(cursor: Any, serves_shards: bool = False) -> None:
    """Guards the tables that have the split's trigger for inserts, with their partitions. A table that leaves the spec keeps both."""
    fenced = sql.rows(cursor, "SELECT oid FROM pg_class WHERE relkind IN ('r', 'p') AND coalesce(pg_partition_root(oid), oid) = "
                              "ANY(%s::oid[])", list(guards.with_trigger(cursor, "scalableapp_new")))
    if fenced:
        define_in_app(cursor, serves_shards)
    close_only(cursor, {oid for oid, in fenced})


def close_in_shard(cursor: Any, wanted: contract.Tables, untouched: Collection[int] = ()) -> None:
    """Guards a shard's unsharded tables. The spec's names are exempt, so a table that is renamed to one of them works at once."""
    define(cursor, " is not sharded, so its rows are in the database app: connect with DATABASE_URL",
           "Or add it to sharding.tables or sharding.copiedTables. " + BY_HAND,
           [name if "." in name else "public." + name for name in (*(one.name for one in wanted.sharded), *wanted.copied)])
    close_only(cursor, guards.unsharded(cursor, wanted), untouched)


def keep_closed(cursor: Any, wanted: contract.Tables, was_split: bool, may_change: bool) -> Mapping[int, str]:
    """Updates a shard's guards. Returns the unsharded tables that got rows there under an earlier release. Those stay as they are,
    because the application may rely on the rows. A shard that began empty has no guards, because it may use tables that the spec omits."""
    is_guarded = bool(sql.rows(cursor, "SELECT FROM pg_proc WHERE oid IN (to_regproc(%s), to_regproc(%s))",
                               SCHEMA + ".refuse_write", SCHEMA + ".refuse_unsharded"))
    if not (is_guarded or was_split):
        return {}
    old = guards.with_trigger(cursor, OLD_TRIGGER)
    filled = {oid: name for oid, name in guards.unsharded(cursor, wanted).items()
              if (oid in old or not is_guarded) and tables.has_rows(cursor, name)}
    if may_change and (is_guarded or not filled):
        close_in_shard(cursor, wanted, filled)
    return filled
