#!/bin/bash
# Keeps the application's two users in line with its Secret. During a rotation the key `rotation` has
# the step in its first line, and then the old and the new login as "USER PASSWORD". Once they are in
# force, /tmp/logins-applied has the step, which `kubectl scalableapp rotate` waits for.
set -u
binding=/bindings/queue
declare -A passwords
before=none

ask() { timeout 10 bash /etc/rabbitmq/ask.sh 127.0.0.1 "$@" 2>/dev/null; }
put() { [[ $(printf '%s\n' "$2" | ask "$1" PUT) = 20? ]]; }

read_binding() {
    local user password
    step='' passwords=()
    if [ -s "$binding/rotation" ]; then
        { read -r step && while read -r user password; do passwords[${user:-none}]=$password; done; } <"$binding/rotation"
    fi
    read -r user <"$binding/username"
    IFS= read -r password <"$binding/password"
    # A change between these reads can pair one login's user with the other's password.
    : "${passwords[${user:-none}]:=$password}"
}

# A user without a password cannot log in, and keeps its connections.
apply() {
    local password=${passwords[$1]:-}
    if [ -n "$password" ]; then
        password=${password//\\/\\\\}
        put "users/$1" "{\"password\":\"${password//\"/\\\"}\",\"tags\":\"\"}" &&
            { [ "$1" = app ] || put "permissions/%2F/$1" '{"configure":".*","write":".*","read":".*"}'; }
    elif [ -n "${passwords[$2]:-}" ] && [ "$(ask "users/$1")" != 404 ]; then
        put "users/$1" '{"password_hash":"","tags":""}'
    fi
}

rm -f /tmp/logins-applied
while sleep 3; do
    read_binding
    now="$step ${passwords[app]:-} ${passwords[app_b]:-}"
    # The operator gives `app` its permissions last, so that no program declares a queue before it does.
    if [ "$now" != "$before" ] && [ "$(ask permissions/%2F/app)" = 200 ] && apply app app_b && apply app_b app; then
        echo "$step" >/tmp/logins-applied
        before=$now
    fi
done
