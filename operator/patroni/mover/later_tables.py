"""Forces row-level security on each table for which a later migration enables it.

A login that did not own the tables was bound by every new policy. In an imported database the application is the owner, so its usual
migration would protect nothing. The event triggers act only when security is switched on, so a migration can still say NO FORCE.

A superuser owns the function, which runs with the privileges of the migration and calls none of the application's code. It is never
restored from a dump: the mover and a streamed copy install it themselves if their origin has it."""
from typing import Any

from .. import sql
from . import catalog

SCHEMA = catalog.LATER_TABLES
REMOVE = f"DROP SCHEMA IF EXISTS {SCHEMA} CASCADE"
# The setting is empty at the end of DETACH PARTITION CONCURRENTLY, which commits in between.
INSTALL = f"""
    {REMOVE};
    CREATE SCHEMA {SCHEMA};
    CREATE FUNCTION {SCHEMA}.force() RETURNS event_trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
    DECLARE
        secured oid[] := nullif(current_setting('{SCHEMA}.secured', true), '');
        altered regclass;
    BEGIN
        IF tg_event = 'ddl_command_start' THEN
            PERFORM set_config('{SCHEMA}.secured', ARRAY(SELECT oid FROM pg_class WHERE relrowsecurity)::text, true);
            RETURN;
        END IF;
        FOR altered IN SELECT DISTINCT c.oid FROM pg_event_trigger_ddl_commands() JOIN pg_class c ON c.oid = objid
                       WHERE classid = 'pg_class'::regclass AND NOT in_extension AND relpersistence <> 't' AND relrowsecurity AND
                             NOT relforcerowsecurity AND c.oid <> ALL(secured) LOOP
            EXECUTE format('ALTER TABLE ONLY %s FORCE ROW LEVEL SECURITY', altered);
        END LOOP;
    END $$;
    CREATE EVENT TRIGGER {SCHEMA}_start ON ddl_command_start WHEN TAG IN ('ALTER TABLE') EXECUTE FUNCTION {SCHEMA}.force();
    CREATE EVENT TRIGGER {SCHEMA}_end ON ddl_command_end WHEN TAG IN ('ALTER TABLE') EXECUTE FUNCTION {SCHEMA}.force()"""


def are_forced(cursor: Any) -> bool:
    return bool(sql.rows(cursor, "SELECT FROM pg_event_trigger WHERE evtname = %s", SCHEMA + "_end"))


def would_bind(origin: Any, login: str) -> bool:
    """Whether a policy on a new table would bind `login`: other roles own most tables, or one that has row-level security."""
    return bool(sql.rows(origin, f"""
        SELECT avg(is_foreign::int) > 0.5 OR bool_or(is_foreign AND relrowsecurity) FROM (
            SELECT relrowsecurity, NOT pg_has_role(r.oid, relowner, 'USAGE') AS is_foreign FROM pg_roles r, {catalog.RELATIONS} AND
            relkind IN ('r', 'p') AND rolname = %s AND NOT rolbypassrls) AS tables""", login)[0][0])
