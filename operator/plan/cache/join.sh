#!/bin/sh
# Lets a Redis that was just started be seen once it has the data of its set, and ends. Until then no sentinel can elect it, no
# other member copies it and no client asks it, so that an empty or an old data set never replaces a newer one. After that
# Sentinel alone decides.
. "$(dirname "$0")/common.sh"
cd "$folder/redis" || exit 1
patience=${PATIENCE:-20} # seconds in which those that do not answer may still do
silent_since=$(date +%s)

expected() { # the member that most sentinels name
    for member in $MEMBERS; do named_by "$member" & done |
        awk -v all="$count" '++votes[$1] * 2 > all { who = $1 } END { print who }'
}

leads() { [ "$(ask -h "$1" -p "$port" role | first_line)" = master ]; }

someone_has_data() {
    [ -n "$(for member in $MEMBERS; do ask -h "$member" -p "$port" ping & done)" ]
}

show() {
    own config set replica-priority 100 >/dev/null
    [ "$(own config set port "$port")" = OK ] && say "$*"
}

follow() {
    state=$(own info replication)
    if [ "$(echo "$state" | field master_host)" != "$1" ]; then
        say "copies $1"
        own replicaof "$1" "$port" >/dev/null
        return 1
    fi
    [ "$(echo "$state" | field master_link_status)" = up ] && show "in step with $1"
}

waited() { [ $(($(date +%s) - silent_since)) -ge "$1" ]; }

# Nobody is seen: the set is new, or all were restarted. Who has the newest data begins; of equals, the one that led.
begin() {
    ages=$(for member in $MEMBERS; do
        ask -h "$member" -p "$joining_port" config get replica-priority | sed -n "2s/\$/ $member/p" &
    done)
    answered=$(echo "$ages" | grep -c .)
    # Of three, any two have every write that was acknowledged: one alone accepts none.
    if [ -z "$1" ] || [ "$answered" != "$count" ]; then
        [ $((answered * 2)) -gt "$count" ] && waited "$patience" || return 1
        # That is not true of repaired data. The missing member may be the only complete copy, so its node gets time to reboot.
        if [ -e damaged ] && ! waited $((patience * 15)); then
            say "has repaired data, and waits for the missing member for up to $((patience * 15)) s"
            return 1
        fi
    fi
    first=$(echo "$ages" | sort -n | awk -v led="$1" '
        NR == 1 { newest = $1; first = $2 }
        $2 == led && $1 - newest <= 10 { first = led }
        END { print first }')
    [ "$first" = "$me" ] || return 1
    [ "$1" != "$me" ] || return 0
    # The sentinels expect another one to lead: they have to elect it.
    own replicaof 127.0.0.1 1 >/dev/null
    show "stands for election"
    stands=yes
    return 1
}

until [ "$(own ping)" = PONG ]; do sleep 0.5; done
stands=
pause=0
until
    leader=$(expected)
    if [ -n "$leader" ] && [ "$leader" != "$me" ] && leads "$leader"; then
        follow "$leader"
    elif [ -n "$stands" ]; then
        [ "$leader" = "$me" ] && own replicaof no one >/dev/null
    elif someone_has_data; then
        silent_since=$(date +%s)
        false
    else
        begin "$leader" && show "begins with what it has"
    fi
do
    # Who waits for long waits for others, which need the processor.
    [ "$pause" = 4 ] || pause=$((pause + 1))
    sleep "$pause"
done

# What it copied counts as its own once it is on the disk.
while own info persistence | grep -qE '^aof_rewrite_(in_progress|scheduled):1'; do sleep 2; done
: >in-step
rm -f damaged
