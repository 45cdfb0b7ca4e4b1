#!/bin/sh
# Before Redis is told to end: a primary hands over without losing a write. Clients wait meanwhile, and ask again elsewhere when
# their connections end with this process.
. "$(dirname "$0")/common.sh"
end=$(($(date +%s) + 20)) # below the pod's grace period
early() { [ "$(date +%s)" -lt "$end" ]; }

state=$(own info replication)
[ "$(echo "$state" | field role)" = master ] && echo "$state" | grep -q state=online || exit 0
# A ping advances the offset even in a pause. A replica that gets one more than the new primary has to copy all data, and writes
# are refused meanwhile.
ping_period=$(own config get repl-ping-replica-period | tail -n 1)
own config set repl-ping-replica-period 3600 >/dev/null
own client pause 60000 write >/dev/null # longer than this may take: writes after its end would be lost

# The sentinel of this pod ends already.
for helper in $MEMBERS; do
    [ "$helper" = "$me" ] || [ "$(named_by "$helper")" != "$me" ] || break
done

written=$(own info replication | field master_repl_offset)
behind() {
    own info replication | sed -n 's/^slave.*state=online,offset=\([0-9]*\),.*/\1/p' |
        awk -v written="$written" '$1 < written { late = 1 } END { exit !late }'
}
while early && behind; do sleep 0.1; done

# When the whole set goes, nobody is left to take over.
while early && own info replication | grep -q state=online; do
    ask -h "$helper" -p "$sentinel_port" sentinel failover "$SET" >/dev/null
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        new=$(named_by "$helper")
        [ -z "$new" ] || [ "$new" = "$me" ] || exit 0
        sleep 0.2
    done
done
own config set repl-ping-replica-period "${ping_period:-10}" >/dev/null
own client unpause >/dev/null
