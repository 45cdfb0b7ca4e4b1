#!/bin/sh
# Starts the sentinel of this member. It knows all members from the beginning: if it had to find them by way of the primary, it
# would have none to choose from when that one dies early. Who leads is what it knew last. At first that is the first member,
# with epoch 0: whatever another sentinel knows better replaces it.
. "$(dirname "$0")/common.sh"
umask 077
enter_folder "$folder/sentinel"

# The addresses may have changed since, the order of members has not.
leader=''
epochs=''
if [ -e sentinel.conf ]; then
    leader=$(tr -d '\000' <sentinel.conf | awk '
        $2 == "members" { for (i = 3; i <= NF; i++) place[$i] = i - 3 }
        $2 == "monitor" && NF == 6 { address = $4 }
        END { print place[address] }')
    if [ -n "$leader" ]; then
        epochs=$(tr -d '\000' <sentinel.conf | grep -xE "sentinel ((config|leader)-epoch $SET|current-epoch) [0-9]+")
    else
        # Without the primary that they belong to, its epochs would make a guess look like the result of an election.
        say "sentinel.conf is broken: it is kept as $PWD/broken.conf"
        mv sentinel.conf broken.conf
    fi
fi
leader=$(echo "$MEMBERS" | cut -d ' ' -f "$((${leader:-0} + 1))")

{
    echo "# members $MEMBERS
port $sentinel_port
bind ${BIND:-* -::*}
dir $PWD
protected-mode no
maxmemory-clients 16mb
client-query-buffer-limit 1mb
client-output-buffer-limit normal 4mb 0 0
client-output-buffer-limit pubsub 4mb 0 0
sentinel myid $(id_of "$place")
sentinel announce-ip $me
sentinel announce-port $sentinel_port
sentinel monitor $SET $leader $port $((count / 2 + 1))
sentinel down-after-milliseconds $SET $((failover_seconds * 1000))
sentinel failover-timeout $SET 10000"
    sh "$here/logins.sh" sentinel
    other=0
    for member in $MEMBERS; do
        [ "$member" = "$leader" ] || echo "sentinel known-replica $SET $member $port"
        [ "$member" = "$me" ] || echo "sentinel known-sentinel $SET $member $sentinel_port $(id_of "$other")"
        other=$((other + 1))
    done
    echo "$epochs"
} >new.conf || refuse "cannot write to $PWD: is the volume full?"
mv new.conf sentinel.conf
sh "$here/links.sh" &
exec redis-server ./sentinel.conf --sentinel
