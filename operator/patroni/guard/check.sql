-- The commit check of one database. commit_check.py fills the tables and adds the event triggers.
--
-- PREPARE runs the application's code: input functions and the checks of domains. So the functions that prepare have their caller's
-- privileges, and do nothing for a superuser.
DROP SCHEMA IF EXISTS scalableapp_guard CASCADE;
CREATE SCHEMA scalableapp_guard;

CREATE TABLE scalableapp_guard.run (
    id text PRIMARY KEY, refusal_file text, accept boolean, statements int, unchecked int, seconds int, gaps text[], fingerprint numeric);
-- `relations` is null where they are not known.
CREATE TABLE scalableapp_guard.statements (query text, path text, calls bigint, relations oid[]);
-- `columns` need no default: the statement names them, or works without them already.
CREATE TABLE scalableapp_guard.inserts (relation oid, name text, path text, columns name[], calls bigint);
-- The tables and columns in use, as they were before the migration. `column_name` is null for the table itself.
-- `by_name`: a statement that is not prepared names it. `needs_default`: an INSERT leaves it to its default.
CREATE TABLE scalableapp_guard.uses (
    relation oid, schema_name name, table_name name, column_name name, column_number int2, calls bigint, by_name boolean,
    has_values boolean, needs_default boolean);
-- A row for each transaction that was checked and committed.
CREATE TABLE scalableapp_guard.commits ();
-- The schema changes of the open transaction. No row is ever committed.
CREATE UNLOGGED TABLE scalableapp_guard.pending (locks_its_tables boolean);
CREATE TABLE scalableapp_guard.accepted (problem text);

CREATE FUNCTION scalableapp_guard.is_migration() RETURNS boolean LANGUAGE sql SET search_path = pg_catalog, pg_temp
RETURN session_user = 'app-migration' AND current_user IN ('app', 'app-migration');

CREATE FUNCTION scalableapp_guard.probe(query text, path text, lists_relations boolean, OUT problem text, OUT relations oid[])
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF (SELECT rolsuper FROM pg_roles WHERE rolname = current_user) THEN
        RAISE insufficient_privilege USING MESSAGE = 'a superuser must not prepare the statements of the application';
    END IF;
    BEGIN
        PERFORM set_config('search_path', path, true);
        EXECUTE pg_catalog.concat('PREPARE scalableapp_probe AS ', query);
        DEALLOCATE scalableapp_probe;
        SET LOCAL search_path = pg_catalog, pg_temp;
        IF lists_relations THEN  -- also those below views
            relations := ARRAY(SELECT DISTINCT relation FROM pg_locks WHERE pid = pg_backend_pid() AND relation >= 16384);
        END IF;
        RAISE SQLSTATE 'SA000';  -- releases the locks
    EXCEPTION
        -- The type of a replaced constant may be unknown, which PostgreSQL notices after it has resolved the names.
        WHEN SQLSTATE 'SA000' OR indeterminate_datatype THEN NULL;
        WHEN lock_not_available OR transaction_rollback OR insufficient_resources THEN RAISE;
        WHEN syntax_error_or_access_rule_violation OR invalid_schema_name OR feature_not_supported THEN problem := SQLERRM;
        -- Other messages quote constants.
        WHEN OTHERS THEN problem := concat('a statement fails with SQLSTATE ', SQLSTATE);
    END;
END $$;

-- It runs with the application's search path, so it names everything in full.
CREATE FUNCTION scalableapp_guard.table_named(name text, path text) RETURNS oid LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM set_config('search_path', path, true);
    RETURN pg_catalog.to_regclass(name);
EXCEPTION WHEN syntax_error_or_access_rule_violation THEN
    RETURN NULL;
END $$;

-- The columns that are NULL unless an INSERT gives them a value. A trigger that mentions a column is taken to fill it.
CREATE FUNCTION scalableapp_guard.unfilled(relation oid) RETURNS TABLE (column_name name, is_required boolean) LANGUAGE sql
SET search_path = pg_catalog, pg_temp AS $$
    SELECT attname, attnotnull OR typnotnull FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
    WHERE attrelid = relation AND attnum > 0 AND NOT attisdropped AND NOT atthasdef AND attidentity = '' AND typdefault IS NULL
      AND NOT EXISTS (SELECT FROM pg_trigger JOIN pg_proc p ON p.oid = tgfoid  -- 7: before each row that is inserted
                      WHERE tgrelid = relation AND tgtype & 7 = 7 AND tgenabled <> 'D'
                        AND strpos(lower(prosrc || encode(tgargs, 'escape')), lower(attname)) > 0)
$$;

CREATE FUNCTION scalableapp_guard.required(relation oid) RETURNS SETOF name LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
    SELECT column_name FROM scalableapp_guard.unfilled(relation) WHERE is_required
$$;

-- The columns that are known to be NULL in every row, and '' if there is no row. A large table is not read to its end.
CREATE FUNCTION scalableapp_guard.without_values(relation oid) RETURNS text[] LANGUAGE plpgsql
SET search_path = pg_catalog, pg_temp SET row_security = off AS $$
DECLARE
    names text[];
BEGIN
    IF EXISTS (SELECT FROM pg_class WHERE oid = relation AND relkind IN ('r', 'p')) THEN
        EXECUTE format($query$SELECT ARRAY[CASE count(*) WHEN 0 THEN '' END %s] FROM (TABLE %s LIMIT 1000) t HAVING count(*) < 1000$query$,
                       (SELECT string_agg(format(', CASE count(t.%I) WHEN 0 THEN %L END', attname, attname), '') FROM pg_attribute
                        WHERE attrelid = relation AND attnum > 0 AND NOT attisdropped), relation::regclass) INTO names;
    END IF;
    RETURN coalesce(array_remove(names, NULL), '{}');
EXCEPTION WHEN OTHERS THEN  -- such as row-level security
    RETURN '{}';
END $$;

-- Whether a view or a parent table shows the rows of `original`.
CREATE FUNCTION scalableapp_guard.leads_to(successor oid, original oid) RETURNS boolean LANGUAGE sql
SET search_path = pg_catalog, pg_temp AS $$
    SELECT EXISTS (SELECT FROM pg_inherits WHERE inhparent = successor AND inhrelid = original)
        OR EXISTS (SELECT FROM pg_rewrite r JOIN pg_depend ON classid = 'pg_rewrite'::regclass AND objid = r.oid
                   WHERE ev_class = successor AND refclassid = 'pg_class'::regclass AND refobjid = original)
$$;

-- What PREPARE does not notice. `touched`: null for all tables.
CREATE FUNCTION scalableapp_guard.broken_uses(touched oid[]) RETURNS TABLE (problem text, calls bigint) LANGUAGE sql
SET search_path = pg_catalog, pg_temp SET jit = off AS $$
    SELECT CASE
        WHEN c.oid IS NULL THEN
            CASE WHEN by_name THEN format('relation "%s.%s" does not exist', schema_name, table_name) END
        WHEN column_name IS NULL THEN
            CASE WHEN has_values AND c.oid <> relation AND NOT scalableapp_guard.leads_to(c.oid, relation)
                 THEN format('table "%s" had rows, and is replaced by another of the same name', table_name) END
        WHEN attnum IS NULL THEN
            CASE WHEN by_name THEN format('column "%s" of "%s" does not exist', column_name, table_name) END
        WHEN has_values AND c.oid = relation AND attnum <> column_number AND attgenerated = '' THEN
            format('column "%s" of "%s" had values, and is replaced by another of the same name; ALTER COLUMN ... TYPE keeps them',
                   column_name, table_name)
        WHEN needs_default AND NOT atthasdef AND relkind <> 'v'
             AND attname IN (SELECT u.column_name FROM scalableapp_guard.unfilled(c.oid) u) THEN
            format('column "%s" of "%s" loses the default that an INSERT relies on', column_name, table_name)
        END, calls
    FROM scalableapp_guard.uses LEFT JOIN pg_namespace n ON nspname = schema_name
    LEFT JOIN pg_class c ON relnamespace = n.oid AND relname = table_name
    LEFT JOIN pg_attribute ON attrelid = c.oid AND attname = column_name
    WHERE touched IS NULL OR relation = ANY(touched)
$$;

-- A refused transaction leaves no row, so the agent learns the reason from a file. This calls only built-in functions, on text.
CREATE FUNCTION scalableapp_guard.record_refusal(problem text) RETURNS void LANGUAGE plpgsql SECURITY DEFINER
SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF session_user = 'app-migration' THEN
        EXECUTE format('COPY (SELECT %L) TO %L', encode(convert_to(left(problem, 300), 'UTF8'), 'hex'),
                       (SELECT refusal_file FROM scalableapp_guard.run));
    END IF;
END $$;

-- A statement's error names only the first table or column that it lacks. This lists the others that are in use and gone.
CREATE FUNCTION scalableapp_guard.also_gone(problem text) RETURNS text LANGUAGE sql
SET search_path = pg_catalog, pg_temp SET jit = off AS $$
    SELECT string_agg(concat_ws('.', table_name, column_name), ', ' ORDER BY calls DESC, table_name, column_name)
    FROM scalableapp_guard.uses LEFT JOIN pg_namespace n ON nspname = schema_name
    LEFT JOIN pg_class c ON relnamespace = n.oid AND relname = table_name
    LEFT JOIN pg_attribute ON attrelid = c.oid AND attname = column_name
    WHERE CASE WHEN column_name IS NULL THEN c.oid IS NULL ELSE c.oid IS NOT NULL AND attnum IS NULL END
      AND coalesce(column_name, table_name) <> ALL(regexp_split_to_array(problem, '[". ]'))
$$;

CREATE FUNCTION scalableapp_guard.first_problem(everything boolean) RETURNS text LANGUAGE plpgsql
SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    touched oid[] := ARRAY(SELECT relation FROM pg_locks WHERE pid = pg_backend_pid() AND mode <> 'AccessShareLock');
    changed oid[] := ARRAY(SELECT relation FROM pg_locks WHERE pid = pg_backend_pid() AND mode = 'AccessExclusiveLock');
    one record;
    problem text;
BEGIN
    -- The locks on a table or view that an earlier transaction has replaced do not have the recorded number.
    everything := everything OR EXISTS (SELECT FROM scalableapp_guard.uses WHERE column_name IS NULL
                                        AND NOT EXISTS (SELECT FROM pg_class WHERE oid = relation AND relname = table_name));
    FOR one IN SELECT query, path, calls FROM scalableapp_guard.statements
               WHERE everything OR relations IS NULL OR relations && changed ORDER BY calls DESC, query LOOP
        problem := (scalableapp_guard.probe(one.query, one.path, false)).problem;
        EXIT WHEN problem IS NOT NULL;
    END LOOP;
    IF problem IS NULL THEN
        SELECT * INTO one FROM scalableapp_guard.broken_uses(CASE WHEN NOT everything THEN touched END) broken
        WHERE broken.problem IS NOT NULL ORDER BY calls DESC, broken.problem LIMIT 1;
        problem := one.problem;
    END IF;
    IF problem IS NULL THEN
        SELECT name, missing, calls INTO one
        FROM scalableapp_guard.inserts, scalableapp_guard.required(scalableapp_guard.table_named(name, path)) AS missing
        WHERE (everything OR relation = ANY(touched)) AND missing <> ALL(columns) ORDER BY calls DESC, name, missing LIMIT 1;
        IF NOT FOUND THEN
            RETURN NULL;
        END IF;
        problem := format('column "%s" is required and has no default, but an INSERT into %s gives it no value', one.missing, one.name);
    END IF;
    problem := format('%s (%s call%s)%s', left(problem, 260), one.calls, CASE WHEN one.calls <> 1 THEN 's' END,
                      ', and these are gone too: ' || scalableapp_guard.also_gone(problem));
    RETURN CASE WHEN length(problem) > 300 THEN left(problem, 297) || '...' ELSE problem END;
END $$;

-- Deferred, so that it does not judge the states in between.
CREATE FUNCTION scalableapp_guard.at_commit() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    everything boolean;
    problem text;
BEGIN
    IF NOT scalableapp_guard.is_migration() THEN
        RETURN NULL;
    END IF;
    WITH done AS (DELETE FROM scalableapp_guard.pending RETURNING *) SELECT NOT bool_and(locks_its_tables) INTO everything FROM done;
    IF everything IS NULL THEN  -- an earlier row's trigger has checked
        RETURN NULL;
    END IF;
    INSERT INTO scalableapp_guard.commits DEFAULT VALUES;
    problem := scalableapp_guard.first_problem(everything);
    IF problem IS NULL THEN
        RETURN NULL;
    END IF;
    IF (SELECT accept FROM scalableapp_guard.run) THEN
        INSERT INTO scalableapp_guard.accepted VALUES (problem);
        RETURN NULL;
    END IF;
    PERFORM scalableapp_guard.record_refusal(problem);
    RAISE object_in_use USING MESSAGE = 'the migration would break the running release: ' || problem,
                              HINT = 'First release code that works with the change, or take a backup and set '
                                     'migration.guard.accept in maintenance.';
END $$;

CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON scalableapp_guard.pending DEFERRABLE INITIALLY DEFERRED
FOR EACH ROW EXECUTE FUNCTION scalableapp_guard.at_commit();

CREATE FUNCTION scalableapp_guard.note_change() RETURNS event_trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    -- Other roles may not use this schema, and get no further than this line.
    IF session_user <> 'app-migration' OR current_user NOT IN ('app', 'app-migration') THEN
        RETURN;
    END IF;
    -- REFRESH MATERIALIZED VIEW CONCURRENTLY changes temporary tables where no deferred trigger is allowed.
    IF tg_event = 'sql_drop' THEN
        PERFORM FROM pg_event_trigger_dropped_objects() WHERE original AND NOT is_temporary;
    ELSE
        PERFORM FROM pg_event_trigger_ddl_commands() WHERE schema_name IS DISTINCT FROM 'pg_temp';
    END IF;
    IF FOUND AND tg_tag NOT IN ('CREATE INDEX', 'DROP INDEX', 'REINDEX', 'COMMENT', 'REFRESH MATERIALIZED VIEW') THEN
        SET CONSTRAINTS scalableapp_guard.at_commit DEFERRED;  -- also after SET CONSTRAINTS ALL IMMEDIATE
        INSERT INTO scalableapp_guard.pending VALUES (tg_tag IN ('CREATE TABLE', 'ALTER TABLE', 'DROP TABLE', 'CREATE SEQUENCE'));
    END IF;
END $$;

GRANT USAGE ON SCHEMA scalableapp_guard TO app;
GRANT SELECT ON ALL TABLES IN SCHEMA scalableapp_guard TO app;
GRANT INSERT, DELETE ON scalableapp_guard.pending TO app;
GRANT INSERT ON scalableapp_guard.accepted, scalableapp_guard.commits TO app;
