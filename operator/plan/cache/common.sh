#!/bin/sh
# shellcheck disable=SC2034  # others read what is set here
# What the scripts of a member share. From the pod:
#   POD             its name, which ends with the member's place
#   MEMBERS         the fixed addresses of all members, in order; empty: there is only this one
#   SET             by what name the sentinels know them
#   REDISCLI_AUTH   the application's password. redis-cli reads it there: no argument ever has it
#   ADMIN_PASSWORD  the password of the user `admin`, in sets with separate logins (logins.sh)
#   FAILOVER_SECONDS  how long the primary may be unresponsive
set -u
here=$(dirname "$0")
folder=${FOLDER:-/data}
port=6379           # of members that have the data
joining_port=6378   # of those that were started and have yet to get it
sentinel_port=26379
place=${POD##*-}
count=$(echo "$MEMBERS" | wc -w)
failover_seconds=${FAILOVER_SECONDS:-3}
me=$(echo "$MEMBERS" | cut -d ' ' -f "$((place + 1))")

say() { echo "$(date -u +%T) $(basename "$0" .sh): $*"; }
refuse() {
    echo "$1" | tee "${TERMINATION_LOG:-/dev/termination-log}" >&2
    exit "${2:-1}"
}
# Files of another user would look damaged. NFS may show another owner and still allow writes, so access decides.
enter_folder() {
    for path in "$1" "$1"/* "$1"/appendonlydir/*; do
        if [ -e "$path" ] && [ ! -S "$path" ] && ! { [ -r "$path" ] && [ -w "$path" ]; }; then
            chmod u+rwX "$path" 2>/dev/null ||
                refuse "$path belongs to user $(stat -c %u "$path"), and user $(id -u) cannot write it; the data is unchanged: \
set runAsUser to its owner in cache.overrides.podTemplatePatch"
        fi
    done
    { mkdir -p "$1" && cd "$1"; } || refuse "user $(id -u) cannot create $1: the volume is full, read-only, or ignores fsGroup"
}
# Few processes: all members start at once where a cluster does, and it has other things to do then.
ask() {
    REDISCLI_AUTH=${ADMIN_PASSWORD:-$REDISCLI_AUTH} timeout 3 redis-cli --no-auth-warning ${ADMIN_PASSWORD:+--user admin} "$@" 2>/dev/null
}
own() { ask -s "$folder/redis/socket" "$@"; } # whatever port it has
field() { awk -v name="$1:" '{ sub(/\r$/, "") } index($0, name) == 1 { print substr($0, length(name) + 1) }'; }
first_line() { read -r line && echo "$line"; }

# The rank of this member's data: the time of its last change in seconds, 0 without data, or one of these two.
partial_rank=100  # an unknown part is missing
unknown_rank=1000 # complete, but of unknown age
rank() {
    if [ -e "$folder/redis/changed" ]; then
        grep -sxE '0|[1-9][0-9]{0,9}' "$folder/redis/changed" || echo "$unknown_rank"
    else
        echo 0
    fi
}
write_rank() {
    echo "$1" >"$folder/redis/changed.new" && sync "$folder/redis/changed.new" &&
        mv "$folder/redis/changed.new" "$folder/redis/changed"
}

# Sets password, step and others from the mounted Secret, which unlike a variable follows a change. During a rotation the key
# `rotation` has the step in its first line, and then the old and the new login as "USER PASSWORD".
binding=${BINDING:-/bindings/cache}
read_binding() {
    password=$REDISCLI_AUTH step='' others=''
    if [ -s "$binding/password" ]; then IFS= read -r password <"$binding/password"; fi
    if [ -s "$binding/rotation" ]; then
        { read -r step && while read -r _ other; do others="$others $other"; done; } <"$binding/rotation"
    fi
}
# As hashes, which need no quoting.
password_rules() {
    set -f
    for one in "$password" $others; do
        printf '#%s ' "$(printf %s "$one" | sha256sum | cut -c 1-64)"
    done
    set +f
}

# Who leads, as one sentinel has it.
named_by() { ask -h "$1" -p "$sentinel_port" sentinel get-master-addr-by-name "$SET" | first_line; }

# The id of the sentinel at a place: a member that was replaced is the same voter.
id_of() { printf %s "$SET/$1" | sha1sum | cut -c 1-40; }
