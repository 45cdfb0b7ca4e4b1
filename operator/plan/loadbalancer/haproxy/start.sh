#!/bin/sh
# Starts HAProxy with the name servers of the node. It asks them by TCP: the answer with all pods is too long for UDP.
set -e
export NAMESERVER_1="{{none}}" NAMESERVER_2="{{none}}" NAMESERVER_3="{{none}}"
count=0
while read -r word address _; do
    if [ "$word" = nameserver ]; then
        case $address in *:*) address="[$address]" ;; esac
        count=$((count + 1))
        export "NAMESERVER_$count=tcp@$address:53"
    fi
done </etc/resolv.conf
if [ -e /proc/net/if_inet6 ]; then export WITH_IPV6=1; fi
# The seed is a password of the database, so HAProxy gets only a digest of it.
seed=${SHARED_SEED:-${OWN_SEED:-}}
if [ -n "$seed" ] && digest=$(printf 'visitors %s' "$seed" | sha256sum); then export REGION_KEY="${digest%% *}"; fi
unset SHARED_SEED OWN_SEED seed
# Clients must leave files for the probes and the health checks.
while read -r word name value; do
    case $word in
        presetenv) export "$name=$value" ;;
        defaults) break ;;
    esac
done <"{{config}}"
# shellcheck disable=SC3045  # dash and BusyBox have these options
room=$((($(ulimit -Hn) - ${RESERVED_FILES:-0}) / ${FILES_PER_CLIENT:-1}))
if [ "$room" -gt 0 ] && [ "$room" -lt "${MAX_CLIENTS:-0}" ]; then MAX_CLIENTS=$room; fi
if ! problem=$(haproxy -c -f "{{config}}" 2>&1); then
    echo "$problem" >&2
    echo "$problem" | grep -v -e NOTICE -e WARNING | head -n 3 >/dev/termination-log
    exit 1
fi
exec haproxy -db -f "{{config}}"
