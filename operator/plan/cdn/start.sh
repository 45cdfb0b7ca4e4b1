#!/bin/sh
# Starts nginx with the name servers and the certificates of the node.
set -e
rm -f /tmp/*.sock /tmp/leaving # of a container that ended before it could clean up
mkdir -p /tmp/tally /tmp/unkept
names='' family=''
while read -r word address _; do
    if [ "$word" = nameserver ]; then
        case $address in
            *:*) names="$names [$address]" ;;
            *) names="$names $address" family=' ipv6=off' ;;
        esac
    fi
done </etc/resolv.conf
echo "resolver$names valid=30s$family; resolver_timeout 5s;" >/tmp/resolver.conf
# The fallback for when DNS does not answer, as when one of its replicas was in a lost zone.
address=$(timeout 5 getent hosts "{{webHost}}." | { read -r first _ && echo "$first"; }) || address="{{webHost}}"
case $address in *:*) address="[$address]" ;; esac
echo "map \"\" \$edge_web_address { default $address; }" >/tmp/web-address.conf
# Load balancers believe the address of a visitor from those who have the key.
echo "proxy_set_header X-Edge-Key \"$EDGE_KEY\";" >/tmp/edge-key.conf
for bundle in /etc/ssl/certs/ca-certificates.crt /etc/ssl/cert.pem; do
    if [ -r "$bundle" ]; then ln -sf "$bundle" /tmp/ca.crt; fi
done
for port in "{{port}}" "{{adminPort}}"; do
    if [ -e /proc/net/if_inet6 ]; then echo "listen [::]:$port backlog=4096 reuseport;"; fi >"/tmp/ipv6-$port.conf"
done
# DNS may not answer yet when a node has just rebooted. nginx then gets the fallback with a reload.
if [ "$address" = "{{webHost}}" ]; then
    rm -f /tmp/nginx.pid
    {
        until [ -s /tmp/nginx.pid ] && found=$(timeout 5 getent hosts "$address."); do sleep 2; done
        address=${found%% *}
        case $address in *:*) address="[$address]" ;; esac
        echo "map \"\" \$edge_web_address { default $address; }" >/tmp/web-address.conf
        kill -HUP "$(cat /tmp/nginx.pid)"
    } >/dev/null 2>&1 &
fi
# Counters start anew before they need room, and what was not kept is forgotten.
while sleep 60; do
    find /tmp/tally -size +32768k -exec sh -c ': > "$0"' {} ';'
    find /tmp/unkept -type f '(' -mmin +10 -o -name 'url-*' -mmin +1 -o -size +32768k ')' -exec rm {} +
done &
# nginx keeps this limit if it may not have the one that it asks for.
# shellcheck disable=SC3045  # dash and BusyBox have these options
ulimit -n "$(ulimit -Hn)" || true
if ! problem=$(nginx -t -q -e stderr -c "{{config}}/nginx.conf" 2>&1); then
    echo "$problem" | tee /dev/termination-log >&2
    exit 1
fi
exec nginx -e stderr -c "{{config}}/nginx.conf" -g 'daemon off;'
