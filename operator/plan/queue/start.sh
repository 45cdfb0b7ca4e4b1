#!/bin/bash
# What a broker does before it runs. One that has data goes on with it, whatever the others do. One
# with an empty disk joins the cluster, however long it has to wait for a member to answer: RabbitMQ
# itself would give up after a while and found a second cluster, behind the same Service. Only the
# first broker may found one, and only while the operator says so: `may-found` is not empty as long
# as no disk of a cluster is there.
set -eu
umask 077
settings=/etc/rabbitmq
home=/var/lib/rabbitmq
me=rabbit@$HOSTNAME
data=$home/mnesia/$me
joining=$home/joining # on the disk until the broker is a member
copying=$home/copying # likewise until it has a copy of every queue
export HOME=$home
# Debian has wrappers of these names in front, which send the log to a file.
export PATH=/usr/lib/rabbitmq/bin:$PATH
# Process 1 ignores a signal that it has no handler for.
trap 'exit 143' TERM

refuse() {
    echo "$1" | tee /dev/termination-log >&2
    exit "${2:-1}"
}
# The command is reported before its variables are expanded, so it has no password.
set -E
trap 'code=$?; [ "$BASHPID" != $$ ] || refuse "start.sh failed at: $BASH_COMMAND" $code' ERR

command -v rabbitmq-server >/dev/null || refuse "the image has no rabbitmq-server" 127

# Data that this user cannot see would look like an empty disk. NFS may show another owner and still allow writes, so access decides.
for path in "$home" "$home/mnesia" "$data"; do
    if [ -e "$path" ] && ! [[ -r $path && -w $path && -x $path ]]; then
        chmod u+rwx "$path" 2>/dev/null ||
            refuse "$path belongs to user $(stat -c %u "$path"), and user $UID cannot write it; the data is unchanged: \
set runAsUser to its owner in queue.overrides.podTemplatePatch"
    fi
done

# Each connection is an open file. Runtimes give a limit of 1024, or of a billion, for which Erlang
# would allocate tables.
ulimit -Sn 65536 2>/dev/null || ulimit -Sn hard

# Erlang refuses a cookie that others may read, and a group may read what is mounted.
install -m 600 "$settings/cookie" "$home/.erlang.cookie"

takes_connections() { timeout 2 bash -c "exec 3<>/dev/tcp/$1/5672" 2>/dev/null; }

# 200 from a member. Only the founder creates the operator's user, so any other cluster answers 401.
login_at() { timeout 10 bash "$settings/ask.sh" "$1" whoami 2>/dev/null; }

find_member() {
    local peer
    for peer in $PEERS; do
        if [ "$peer" != "$HOSTNAME" ] && takes_connections "$peer" && [ "$(login_at "$peer")" = 200 ]; then
            member=$peer
            return
        fi
    done
    return 1
}

# 200: the cluster knows a broker of this name; 404 (500 before RabbitMQ 3.11): it does not.
ask_for_me() {
    known=$(timeout 10 bash "$settings/ask.sh" "$member" "nodes/$me" 2>/dev/null) && [ -n "$known" ]
}

# The copies of its queues went with the disk. A vote under the old name would count as if they were
# still there, so the old member is forgotten and a new one joins.
forget_old_self() {
    until ask_for_me; do
        sleep 1
        find_member || true
    done
    if [ "$known" = 200 ]; then
        echo "start.sh: the disk of $me was lost, $member forgets it"
        rabbitmqctl --node "rabbit@$member" forget_cluster_node "$me"
    fi
}

# RabbitMQ 4 founds a cluster of its own when the only member restarts while it joins. Such a broker
# has never been ready, so it ends, and the next start clears its disk.
confirm_joined() {
    local refusals=0 status
    until status=$(login_at 127.0.0.1) && [ "$status" = 200 ]; do
        if [ "$status" = 401 ] && [ $((++refusals)) -ge 10 ]; then
            echo "start.sh: $me did not join the cluster, and starts again"
            kill -TERM $$
            exit 1
        fi
        sleep 1
    done
    rm "$joining"
}

# The command succeeds even when a queue refuses, as it does while another new member catches up.
grow_queues() {
    local refused
    refused=$(rabbitmq-queues grow "$me" all --errors-only --silent) && [ -z "${refused//[[:space:]]/}" ]
}

# Queues that were there before get a copy here. Until they have it, each start tries again.
finish_joining() {
    until takes_connections "$HOSTNAME"; do sleep 1; done
    if [ -e "$joining" ]; then confirm_joined; fi
    until grow_queues; do sleep 10; done
    rm "$copying"
}

join() {
    local number=0 peer
    forget_old_self
    for peer in $PEERS; do
        number=$((number + 1))
        echo "cluster_formation.classic_config.nodes.$number = rabbit@$peer"
    done >>"$RABBITMQ_CONFIG_FILE"
    echo "cluster_formation.discovery_retry_limit = 1000000" >>"$RABBITMQ_CONFIG_FILE"
    touch "$copying"
}

may_found() { [ "$HOSTNAME" = "${PEERS%% *}" ] && [ -s "$settings/may-found" ]; }

export RABBITMQ_CONFIG_FILE=/tmp/rabbitmq.conf
cat "$settings/settings.conf" >"$RABBITMQ_CONFIG_FILE"
if [ -e /proc/net/if_inet6 ]; then # unlike AMQP, these two listen only on IPv4 by default
    printf '%s.tcp.ip = ::\n%s.tcp.port = %s\n' management management 15672 prometheus prometheus 15692 >>"$RABBITMQ_CONFIG_FILE"
fi
echo '[rabbitmq_management,rabbitmq_prometheus].' >/tmp/enabled_plugins
export RABBITMQ_ENABLED_PLUGINS_FILE=/tmp/enabled_plugins

if [ -e "$joining" ]; then # it was ended on the way in
    rm -rf "$data"
fi
if [ ! -d "$data" ]; then
    touch "$joining"
    echo "start.sh: empty disk, waits for a member of the cluster"
    until find_member || may_found; do sleep 1; done
    if [ -n "${member:-}" ]; then
        join
    else
        echo "start.sh: founds the cluster"
        rm -f "$joining" "$copying"
    fi
elif [ "$PEERS" != "$HOSTNAME" ]; then
    # The peers keep dialling the previous pod's address until the Service leads here, and each attempt
    # lasts 7 s (net_setuptime). A broker that connects meanwhile breaks the handshake of Erlang's
    # `global`, and RabbitMQ 3.10.8 then never finishes its boot.
    sleep 8
fi

# Also on a disk with data: the founder's first start may have ended before it had created the user.
if [ ! -e "$joining" ]; then cat "$settings/user.conf" >>"$RABBITMQ_CONFIG_FILE"; fi
if [ -e "$copying" ]; then finish_joining & fi
bash "$settings/follow.sh" &
export RUNNING_UNDER_SYSTEMD=true # Erlang becomes process 1, which the signal to end reaches
exec rabbitmq-server
