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
exec haproxy -db -f "{{config}}"
