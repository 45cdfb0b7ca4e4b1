# shellcheck shell=sh disable=SC2016
# Prints readings of a member as "name:value" lines. Arguments: how many, the seconds between them, and the text that ends each.
# All use one session, because a new one takes many seconds on a member that is at its CPU limit.
export PGUSER=postgres PGDATABASE=postgres PGCONNECT_TIMEOUT=15 PGAPPNAME=kubectl-scalableapp
export PAUSE="$2" END="$3" DISK='
df -Pk "$DATA" | {
    read -r _
    read -r _ _ used free _ && printf "disk_used:%s\ndisk_free:%s\n" $((used * 1024)) $((free * 1024))
}'

# A transaction gets an ID only if it writes, so the next ID counts the writes without any extension. Patroni and this query
# use the database `postgres`, which is left out. The age of the last replayed commit is a lag only while WAL waits.
query="
select 'transactions_total', coalesce(sum(xact_commit + xact_rollback), 0) from pg_stat_database where datname <> 'postgres'
union all select 'writes_total', pg_snapshot_xmax(pg_current_snapshot())::text::numeric where not pg_is_in_recovery()
union all select 'connections', count(*) from pg_stat_activity where backend_type = 'client backend'
union all select 'max_connections', current_setting('max_connections')::numeric
union all select 'lag_seconds', case when pg_last_wal_replay_lsn() >= pg_last_wal_receive_lsn() then 0
    else extract(epoch from now() - pg_last_xact_replay_timestamp()) end where pg_is_in_recovery();"
{
    printf '%s\n' 'show data_directory \gset' '\setenv DATA :data_directory'
    i=0
    while [ $((i += 1)) -le "$1" ]; do
        printf '%s\n' "$query" '\! eval "$DISK"; printf %s "$END"; sleep "$PAUSE"'
    done
} | psql -XAtq -F: -v ON_ERROR_STOP=1
