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
where calls > 0 and query !~ '\mpg_(postmaster_start_time|db_role_setting|attribute|listening_channels)\M'
order by milliseconds desc limit 20;
select json_build_object('session', feature, 'calls', sum(calls))
from :home.pg_stat_statements(true) s join pg_roles r on r.oid = s.userid
join (values ('session-level advisory locks', '\mpg_(try_)?advisory_lock(_shared)?"?\s*\('),
             ('LISTEN', '^(\s|/\*.*\*/|--[^\n]*\n)*listen\M')) features (feature, pattern) on query ~* pattern
where not rolsuper group by feature;
\endif
SQL
} | psql -XAtq -v ON_ERROR_STOP=1 -v VERBOSITY=terse
