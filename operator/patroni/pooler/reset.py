"""The SQL that erases a client's session state before the next client gets the server connection.

PgBouncer ignores an error of its reset query, so `exit_on_error` makes PostgreSQL close the connection instead. PgBouncer also limits that
query to 506 bytes. It therefore has only what keeps clients apart, and the members store the rest in two settings of the poolers' roles."""
# PgBouncer keeps these for each client, and sets them on each server connection that the client gets.
TRACKED = ("application_name", "client_encoding", "DateStyle", "default_transaction_read_only", "IntervalStyle", "scram_iterations",
           "search_path", "standard_conforming_strings", "TimeZone")
# Drivers and frameworks set the first two on each connection, and they change no result.
UNREPORTED = ("client_min_messages", "extra_float_digits", "exit_on_error")
LOG_PREFIX = "pooled state: "
CUSTOM_SETTINGS = "scalableapp.custom"  # of a server connection: the application's own settings, with hashes of their defaults
SECONDS_PER_LOOK, SAVED_SECONDS = 0.1, 30  # a look takes about a millisecond, so a busy connection looks only ten times a second
REPORTS_SEARCH_PATH = "current_setting('server_version_num')::int >= 180000"


def _array(names: tuple[str, ...]) -> str:
    return "'{" + ",".join(names) + "}'::text[]"


# Logs each kind of state once for each server connection. PostgreSQL lists neither the role nor custom settings in pg_settings.
_LOOK = f"""DO $$DECLARE
    known text[] := string_to_array(current_setting('scalableapp.logged', true), ',');
    state text;
BEGIN
    PERFORM set_config('scalableapp.look_after', (greatest(nullif(current_setting('scalableapp.look_after', true), '')::float8,
        date_part('epoch', clock_timestamp()) - {SAVED_SECONDS}) + {SECONDS_PER_LOOK})::text, false);
    FOR state IN
        SELECT 'SET ' || name FROM pg_settings
            WHERE source = 'session' AND setting <> reset_val AND name <> ALL ({_array(TRACKED + UNREPORTED)})
        UNION SELECT 'SET role' WHERE current_setting('role') <> set_config('role', NULL, false)
        UNION SELECT 'SET ' || key FROM json_each_text(nullif(current_setting('{CUSTOM_SETTINGS}', true), '')::json)
            WHERE hashtext(coalesce(current_setting(key, true), ''))::text <> value
        UNION SELECT 'LISTEN' FROM pg_listening_channels()
        UNION SELECT 'advisory locks' FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()
        UNION SELECT 'cursors WITH HOLD' FROM pg_cursors WHERE is_holdable
        UNION SELECT 'PREPARE' FROM pg_prepared_statements WHERE from_sql
        UNION SELECT 'temporary tables' FROM pg_class WHERE pg_my_temp_schema() <> 0 AND relnamespace = pg_my_temp_schema()
        EXCEPT SELECT unnest(known)
    LOOP
        RAISE LOG '{LOG_PREFIX}%', state;
        known := known || state;
        PERFORM set_config('scalableapp.logged', array_to_string(known, ','), false);
    END LOOP;
END$$"""

# Tracked parameters get their values back, or PgBouncer would need a further round trip before most transactions.
_KEPT = (*TRACKED, CUSTOM_SETTINGS, "scalableapp.logged", "scalableapp.look_after")
_RESET_SETTINGS = f"""DO $$DECLARE kept text[]; BEGIN
    IF (nullif(current_setting('scalableapp.look_after', true), '')::float8 > date_part('epoch', clock_timestamp())) IS NOT TRUE THEN
        EXECUTE current_setting('scalableapp.look');
    END IF;
    kept := ARRAY[{",".join(f"current_setting('{name}', true)" for name in _KEPT)}];
    RESET ALL;
    SET LOCAL exit_on_error = on;
    PERFORM set_config(name, value, false) FROM unnest({_array(_KEPT)}, kept) AS pairs (name, value)
        WHERE value <> current_setting(name, true) AND (name <> 'search_path' OR {REPORTS_SEARCH_PATH});
END$$"""

ROLE_SETTINGS = [f"scalableapp.{name}={' '.join(text.split())}" for name, text in (("reset", _RESET_SETTINGS), ("look", _LOOK))]


def _query(settings: str, statements: str, assertion: str) -> str:
    """Before 18, PostgreSQL does not report `search_path`. PgBouncer would then go on believing that the connection has the one of a
    client's startup message, so a connection whose path the reset has changed is closed."""
    return ("SET LOCAL exit_on_error=on;DO $$DECLARE p text:=current_setting('search_path');n text;BEGIN "
            f"{settings};SET LOCAL exit_on_error=on;RESET ROLE;EXECUTE'CLOSE ALL';UNLISTEN*;DISCARD TEMP;DISCARD SEQUENCES;"
            f"PERFORM pg_advisory_unlock_all();{statements};ASSERT p=current_setting('search_path'){assertion};END$$")


# By mode. Any simple query also drops the unnamed statement, which PgBouncer does not track. In `Transaction` mode, the named statements
# of the protocol stay, because PgBouncer shares them between its clients.
QUERIES = {
    "Session": _query("RESET ALL", "DEALLOCATE ALL", f" OR {REPORTS_SEARCH_PATH},'closing a pooled connection with another search_path'"),
    "Transaction": _query(
        "EXECUTE coalesce(current_setting('scalableapp.reset',true),'RESET ALL')",
        "FOR n IN SELECT name FROM pg_prepared_statements WHERE from_sql LOOP EXECUTE'DEALLOCATE '||quote_ident(n);END LOOP",
        f",'{LOG_PREFIX}SET search_path'")}
