#!/bin/bash
# The readiness probe of a broker in a cluster of three: it has joined, listens for clients, and is
# connected to another broker, which makes a majority. RabbitMQ 4.3 keeps its port open when it is
# cut off. The probe reads the kernel's socket table, because RabbitMQ's own checks wait for a lost
# broker and so would fail on the two that are left.
set -u
amqp=1628 erlang=6448 # ports 5672 and 25672
listening=0A established=01

fail() {
    echo "$1"
    exit 1
}

[ ! -e /var/lib/rabbitmq/joining ] || fail "the broker has not joined the cluster yet"
sockets=$(grep -hsE ":$amqp [0:]+ $listening |:$erlang " /proc/net/tcp /proc/net/tcp6)
listens='' has_peer=''
while read -r _ here there state _; do
    if [ "$state" = "$listening" ] && [ "${here#*:}" = "$amqp" ]; then
        listens=yes
    elif [ "$state" = "$established" ] && [ "${here%:*}" != "${there%:*}" ]; then
        has_peer=yes # with the same address on both ends it is rabbitmqctl
    fi
done <<<"$sockets"
[ -n "$listens" ] || fail "the broker does not listen on port 5672"
[ -n "$has_peer" ] || fail "the broker is connected to no other broker, so it has no majority"
