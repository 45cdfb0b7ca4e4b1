# shellcheck shell=sh
# Prints a member's lock waits, slowest statements and uses of session state as lines of JSON.
# Arguments: how often to look, and the seconds after each look.
# The texts may have constants and passwords, which the plugin removes.
export PGUSER=postgres PGDATABASE=postgres PGCONNECT_TIMEOUT=15 PGAPPNAME=kubectl-scalableapp PGCLIENTENCODING=UTF8
export PGOPTIONS='-c search_path=pg_catalog -c statement_timeout=30s -c client_min_messages=error'

# pg_blocking_pids() stalls the lock manager, so it is asked only about the longest waits.
locks="
with waiting as materialized (
    select pid, query, extract(epoch from clock_timestamp() - waitstart) as seconds
    from pg_locks join pg_stat_activity using (pid)
    where not granted and waitstart < clock_timestamp() - interval '100 ms' and backend_type = 'client backend'
    order by waitstart limit 50)
select json_build_object('look', :look, 'waits', left(w.query, 2000), 'seconds', w.seconds,
                         'holder', left(h.query, 2000), 'idle', h.state like 'idle%')
from waiting w left join lateral (
    select query, state from pg_stat_activity where pid = any((select pg_blocking_pids(w.pid))::int[])
    order by wait_event_type is not distinct from 'Lock', xact_start limit 1) h on true;"
{
    cat <<'SQL'
select exists (select from pg_settings where name = 'pg_stat_statements.track' and setting <> 'none') as collects,
       (select extnamespace::regnamespace::text from pg_extension where extname = 'pg_stat_statements') as home \gset
select :'collects'::bool and :{?home} as counts \gset
select json_build_object('collects', :'collects'::bool, 'readable', :'counts'::bool);
\if :counts
select coalesce(json_agg(s), '[]') as before
from (select userid, dbid, queryid, calls, total_exec_time from :home.pg_stat_statements(false) where toplevel) s \gset
\endif
SQL
    i=0
    while [ $((i += 1)) -le "$1" ]; do
        printf '%s\n' "\\set look $i" "$locks" "\\! sleep $2"
    done
    # A count that has fallen is that of an entry which was evicted and has come back. The poolers' own polls are left out.
    cat <<'SQL'
\if :counts
select json_build_object('statement', left(query, 2000), 'calls', calls, 'milliseconds', milliseconds)
from (select query, s.calls - coalesce(b.calls, 0) as calls, s.total_exec_time - coalesce(b.total_exec_time, 0) as milliseconds
      from :home.pg_stat_statements(true) s join pg_roles r on r.oid = s.userid
      left join json_to_recordset(:'before') b (userid oid, dbid oid, queryid int8, calls int8, total_exec_time float8)
             on (b.userid, b.dbid, b.queryid) = (s.userid, s.dbid, s.queryid) and b.calls <= s.calls
      where toplevel and not rolsuper) grown
where calls > 0 and query !~ 'exit_on_error|^SET LOCAL lock_timeout' and query !~ '\mpg_(postmaster_start_time|db_role_setting|attribute|prepared_statements|policy)\M'
order by milliseconds desc limit 20;
-- The settings that are left out follow their client through the pooler, or are set by drivers and change no result.
with texts as (
    select regexp_replace(query, '^(\s|/\*([^*]|\*+[^*/])*\*+/|--[^\n]*\n)+', '') as query, calls
    from :home.pg_stat_statements(true) s join pg_roles r on r.oid = s.userid where not rolsuper
), uses as (
    select feature, calls from texts
    join (values ('session-level advisory locks', '\mpg_(try_)?advisory_lock(_shared)?"?\s*\('),
                 ('LISTEN', '^listen\M'),
                 ('PREPARE', '^prepare\s+(?!transaction\M)'),
                 ('cursors WITH HOLD', '^declare\M.*\mcursor\s+with\s+hold\M'),
                 ('temporary tables', '^create\s+((global|local)\s+)?temp(orary)?\s+table\M(?!.*\mon\s+commit\s+drop\M)')
         ) features (feature, pattern) on query ~* pattern
    union all
    select 'SET ' || name, calls
    from texts, replace(substring(lower(query) from '^set\s+(?:session\s+)?("?[a-z_][a-z0-9_."]{0,62})'), '"', '') name
    where name not in ('local', 'transaction', 'constraints', 'time', 'names', 'timezone', 'datestyle', 'intervalstyle', 'client_encoding',
                       'standard_conforming_strings', 'application_name', 'default_transaction_read_only', 'client_min_messages',
                       'extra_float_digits', 'characteristics')
      and not (name in ('search_path', 'schema') and current_setting('server_version_num')::int >= 180000))
select json_build_object('session', feature, 'calls', sum(calls)) from uses group by feature order by sum(calls) desc limit 10;
\endif
SQL
} | psql -XAtq -v ON_ERROR_STOP=1 -v VERBOSITY=terse
