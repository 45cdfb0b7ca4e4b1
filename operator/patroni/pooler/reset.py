"""The SQL that erases a client's session state before the next client gets the server connection.

PgBouncer ignores an error of its reset query, so `exit_on_error` makes PostgreSQL close the connection instead. PgBouncer also limits that
query to 506 bytes. The query therefore has only the statements that isolate clients, and the members store the rest in two settings of
the poolers' roles."""
# PgBouncer tracks these parameters for each client, and sets them on each server connection that the client gets.
TRACKED = ("application_name", "client_encoding", "DateStyle", "default_transaction_read_only", "IntervalStyle", "scram_iterations",
           "search_path", "standard_conforming_strings", "TimeZone")
# Parameters that are not reported as session state. Drivers set the first two on each connection, and they change no result.
UNREPORTED = ("client_min_messages", "extra_float_digits", "exit_on_error")
LOG_PREFIX = "pooled state: "
CUSTOM_SETTINGS = "scalableapp.custom"  # lists the application's own settings, with hashes of their defaults, on a server connection
# A scan for session state takes about a millisecond, so a busy connection scans only ten times a second. An idle connection saves up
# its unused scans for at most SAVED_SECONDS.
SECONDS_PER_SCAN, SAVED_SECONDS = 0.1, 30
REPORTS_SEARCH_PATH = "current_setting('server_version_num')::int >= 180000"

# Starting PL/pgSQL for an expression costs more than running a plain statement, so one query writes the statements.
_PREPARED = "FROM pg_catalog.pg_prepared_statements WHERE from_sql"
_DEALLOCATIONS = "string_agg(format('DEALLOCATE %I',name),';')"
_RESET_ALL = "RESET ALL;SET LOCAL exit_on_error=1"
# Tracked parameters that many clients set get their values back, or PgBouncer would need a further round trip before each transaction.
_KEPT = ("application_name", "IntervalStyle", "TimeZone", CUSTOM_SETTINGS, "scalableapp.logged", "scalableapp.look_after")
# Before 18, PostgreSQL does not report `search_path`, and PgBouncer would go on believing that a connection has the one of a client's
# startup message. There, each reset closes a connection whose path it has changed.
_SEARCH_PATH = f"""CASE WHEN {REPORTS_SEARCH_PATH}
    THEN format('SELECT set_config(''search_path'', %L, false)', current_setting('search_path'))
    ELSE format('DO %L', format('BEGIN ASSERT current_setting(''search_path'') = %L, ''{LOG_PREFIX}SET search_path''; END',
                                current_setting('search_path'))) END"""
# If a notification arrives just before the reset's answer, PgBouncer hands the connection on, and the next client gets that answer for
# its own query. So the reset closes a connection that listens, and that client gets an error instead.
_LISTENS = "EXISTS(SELECT pg_listening_channels())"
_CLOSE_LISTENER = f"CASE WHEN {_LISTENS} THEN format('DO %L;', 'BEGIN ASSERT false, ''{LOG_PREFIX}LISTEN''; END') END"
_STATEMENTS = f"""format('%s;{_RESET_ALL};{"".join(f"SET {name}=%L;" for name in _KEPT)}%s%s', {_DEALLOCATIONS},
    {", ".join(f"coalesce(current_setting('{name}', true), '')" for name in _KEPT)}, {_CLOSE_LISTENER}, {_SEARCH_PATH})"""

# Logs each kind of state once for each server connection. PostgreSQL lists neither the role nor custom settings in pg_settings.
_SCAN = f"""DO $$DECLARE
    known text[] := string_to_array(current_setting('scalableapp.logged', true), ',');
    state text;
BEGIN
    PERFORM set_config('scalableapp.look_after', (greatest(nullif(current_setting('scalableapp.look_after', true), '')::float8,
        date_part('epoch', clock_timestamp()) - {SAVED_SECONDS}) + {SECONDS_PER_SCAN})::text, false);
    FOR state IN
        SELECT 'SET ' || name FROM pg_settings
            WHERE source = 'session' AND setting <> reset_val AND name <> ALL ('{{{",".join(TRACKED + UNREPORTED)}}}')
        UNION SELECT 'SET role' WHERE current_setting('role') <> set_config('role', NULL, false)
        UNION SELECT 'SET ' || key FROM json_each_text(nullif(current_setting('{CUSTOM_SETTINGS}', true), '')::json)
            WHERE hashtext(coalesce(current_setting(key, true), ''))::text <> value
        UNION SELECT 'LISTEN' FROM pg_listening_channels()
        UNION SELECT 'advisory locks' FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()
        UNION SELECT 'cursors WITH HOLD' FROM pg_cursors WHERE is_holdable
        UNION SELECT 'PREPARE' {_PREPARED}
        UNION SELECT 'temporary tables' FROM pg_class WHERE pg_my_temp_schema() <> 0 AND relnamespace = pg_my_temp_schema()
        EXCEPT SELECT unnest(known)
    LOOP
        RAISE LOG '{LOG_PREFIX}%', state;
        known := known || state;
        PERFORM set_config('scalableapp.logged', array_to_string(known, ','), false);
    END LOOP;
    EXECUTE (SELECT {_STATEMENTS} {_PREPARED});
END$$"""
_WRITER = f"""SELECT CASE WHEN nullif(current_setting('scalableapp.look_after', true), '')::float8 > date_part('epoch', now())
    THEN {_STATEMENTS} ELSE current_setting('scalableapp.look') END {_PREPARED}"""
ROLE_SETTINGS = [f"scalableapp.{name}={' '.join(text.split())}" for name, text in (("reset", _WRITER), ("look", _SCAN))]

# The fallback for a primary that has not stored the reset's settings, as in another region that still runs 0.8. It reports nothing.
_PLAIN_WRITER = (f"SELECT format('%s;{_RESET_ALL};SELECT 1/(current_setting(''search_path'')=%L AND NOT {_LISTENS})::int',{_DEALLOCATIONS},"
                 "current_setting('search_path'))FROM pg_prepared_statements WHERE from_sql")
_REST = "RESET ROLE;CLOSE ALL;UNLISTEN*;DISCARD TEMP;DISCARD SEQUENCES;SELECT pg_advisory_unlock_all()"

# The reset query of each mode. Any simple query also drops the unnamed statement, which PgBouncer does not track. In `Transaction` mode,
# the named statements of the protocol stay, because PgBouncer shares them between its clients.
QUERIES = {
    "Session": f"SET LOCAL exit_on_error=on;DO $$DECLARE p text:=current_setting('search_path');BEGIN {_RESET_ALL};"
               f"ASSERT p=current_setting('search_path') OR {REPORTS_SEARCH_PATH},'closing a pooled connection with another search_path';"
               f"ASSERT NOT {_LISTENS},'closing a pooled connection that listens';END$$;DEALLOCATE ALL;{_REST}",
    "Transaction": "SET LOCAL exit_on_error=1;DO $$DECLARE q text;BEGIN "
                   f"EXECUTE coalesce(current_setting('scalableapp.reset',true),$q${_PLAIN_WRITER}$q$)INTO q;EXECUTE q;END$$;{_REST}"}
