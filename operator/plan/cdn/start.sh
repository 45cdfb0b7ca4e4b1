#!/bin/sh
# Starts nginx with the name servers and the certificates of the node.
set -e
rm -f /tmp/*.sock /tmp/leaving /tmp/nginx.pid # of a container that ended before it could clean up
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
# Kept connections need the origin's address. It is also the fallback for when DNS does not answer, as when one of its replicas
# was in a lost zone.
echo "map \"\" \$edge_web_address { default {{webHost}}; }" >/tmp/web-address.conf
echo 'server unix:/tmp/unknown.sock down;' >/tmp/web-server.conf
look_up() {
    found=$(timeout 5 getent hosts "{{webHost}}.") || return 1
    address=${found%% *}
    case $address in *:*) address="[$address]" ;; esac
    server="server $address:80 max_fails=0;"
    read -r known </tmp/web-server.conf
    [ "$server" != "$known" ] || return 0
    echo "map \"\" \$edge_web_address { default $address; }" >/tmp/web-address.conf
    echo "$server" >/tmp/web-server.conf
    if [ -s /tmp/nginx.pid ]; then kill -HUP "$(cat /tmp/nginx.pid)"; fi
}
# Load balancers believe the address of a visitor from those who have the key.
echo "proxy_set_header X-Edge-Key \"$EDGE_KEY\";" >/tmp/edge-key.conf
for bundle in /etc/ssl/certs/ca-certificates.crt /etc/ssl/cert.pem; do
    if [ -r "$bundle" ]; then ln -sf "$bundle" /tmp/ca.crt; fi
done
for port in "{{port}}" "{{adminPort}}"; do
    if [ -e /proc/net/if_inet6 ]; then echo "listen [::]:$port backlog=4096 reuseport;"; fi >"/tmp/ipv6-$port.conf"
done
# DNS may not answer yet when a node has just rebooted. nginx then gets the address with a reload.
if ! look_up; then
    until [ -s /tmp/nginx.pid ] && look_up; do sleep 2; done >/dev/null 2>&1 &
fi
# A Service that was deleted and created again has another address.
while sleep 30; do look_up || true; done >/dev/null 2>&1 &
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
