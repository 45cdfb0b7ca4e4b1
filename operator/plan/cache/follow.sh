#!/bin/sh
# Keeps the application's passwords in this member's Redis and Sentinel in line with its Secret. Once they are in force, the file
# logins-applied has the first line of the key `rotation`, which `kubectl scalableapp rotate` waits for.
. "$(dirname "$0")/common.sh"
applied=$folder/redis/logins-applied
before=none

accepts() { [ "$(echo "acl setuser default resetpass $passwords" | "$@")" = OK ]; }

while :; do
    read_binding
    if [ "$step $password $others" != "$before" ]; then
        passwords=$(password_rules)
        if accepts own && { [ "$count" -le 1 ] || accepts ask -h "${BIND:-127.0.0.1}" -p "$sentinel_port"; }; then
            echo "$step" >"$applied"
            before="$step $password $others"
        fi
    fi
    sleep 3
done
