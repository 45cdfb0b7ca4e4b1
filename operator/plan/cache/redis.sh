#!/bin/sh
# Starts Redis. Where there are other members it listens at a port that neither clients nor sentinels know, until join.sh has
# seen to its data.
#   MEMORY_MIB, EVICTION, APPEND_ONLY   of the container, as in redis.conf, yes or no
#   MAX_CLIENTS                         more than all proxies together pass on
#   PARAMETERS                          lines for redis.conf, from `cache.parameters`
. "$(dirname "$0")/common.sh"
umask 077
enter_folder "$folder/redis"

# Left by a replication or a rewrite. Without persistence Redis would load dump.rdb, which may be torn or days old.
rm -f dump.rdb temp-*.rdb temp-*.aof

# When its data was last changed, in seconds. A start alone does not make old data newer: only who was in step since counts anew.
written=$(stat -c %Y appendonlydir/*.aof appendonlydir/*.rdb 2>/dev/null | sort -n | tail -n 1)
if [ -z "$written" ]; then
    rm -f changed
elif [ -e in-step ]; then
    write_rank "$written" || refuse "cannot write to $PWD: is the volume full?"
    rm -f damaged
fi
rm -f in-step logins-applied

# Data, the buffers of clients and those of replicas must fit into the container together. limits.cpp has the same shares.
clients=$((MEMORY_MIB * 15 / 100))mb

configuration() {
    cat "$here/redis.conf"
    echo "${PARAMETERS:-}"
    sh "$here/logins.sh" redis
    # Other clients wait for a slow script as long as the sentinels do, instead of getting BUSY.
    echo "bind ${BIND:-* -::*}
dir $PWD
unixsocket $PWD/socket
maxmemory $((MEMORY_MIB * 60 / 100))mb
maxmemory-policy $EVICTION
maxclients ${MAX_CLIENTS:-15000}
maxmemory-clients $clients
client-query-buffer-limit $clients
client-output-buffer-limit normal $clients 0 0
client-output-buffer-limit pubsub $clients 8mb 60
proto-max-bulk-len $((MEMORY_MIB * 10 / 100))mb
busy-reply-threshold $((failover_seconds > 5 ? failover_seconds * 1000 : 5000))
appendonly $APPEND_ONLY"
    if [ "$count" -gt 1 ]; then
        # The lower the priority, the sooner a sentinel elects it: the newest data first.
        # Replicas have no soft limit: the full copy of a large set outlasts any, and would start over forever.
        echo "port $joining_port
replica-announce-ip $me
replica-announce-port $port
replica-priority $((2147483647 - $(rank)))
min-replicas-to-write 1
min-replicas-max-lag 3
repl-backlog-size $((MEMORY_MIB / 20 + 1))mb
client-output-buffer-limit replica $((MEMORY_MIB / 8 + 1))mb 0 0"
    else
        echo "port $port"
    fi
}

# Fails if Redis exits before it has loaded its data.
start() {
    rm -f socket
    configuration >redis.conf || refuse "cannot write to $PWD: is the volume full?"
    redis-server ./redis.conf &
    server=$!
    trap 'kill -TERM "$server"' TERM INT
    until sleep 0.2 && [ "$(own ping)" = PONG ]; do
        kill -0 "$server" 2>/dev/null || return 1
    done
}

# Redis does not refuse a missing or shortened manifest: it starts with less data.
sh "$here/repair.sh" manifest
until start; do
    wait "$server"
    code=$?
    # Redis opens its socket just before it loads the data. Any other failure says nothing about the files.
    [ "$code" = 1 ] && [ -e socket ] && sh "$here/repair.sh" data ||
        refuse "Redis exited $([ -e socket ] && echo "while it loaded its data" || echo "at once: check cache.image and cache.parameters")" "$code"
done
if [ "$count" -gt 1 ]; then
    until sh "$here/join.sh"; do sleep 1; done &
else
    : >in-step
fi
[ -z "${ADMIN_PASSWORD:-}" ] || sh "$here/follow.sh" &
wait "$server"
code=$?
while kill -0 "$server" 2>/dev/null; do # a signal ended the wait, not yet Redis
    wait "$server"
    code=$?
done
exit "$code"
