# The plan of the cluster: versions, addresses, names, folders. Everything else asks here.
# shellcheck disable=SC2034  # used by the files that are sourced after this one

# The version in tools/go.mod, and those that conda-forge has, oldest first.
KUBERNETES_VERSION=v1.37.4
COMPILED_KUBERNETES=1.37
PACKAGED_KUBERNETES="1.31 1.32 1.33 1.34"
GO_VERSION=1.27.5

# Nodes are kn1, kn2, ...; node i is 10.90.0.i and its pods are 10.91.i.0/24.
MAX_NODES=12
MAX_FAKE_NODES=2000
CONTROL_IP=10.90.0.100
GATEWAY_IP=10.90.0.254
# With --ipv6, pods and Services have only IPv6 addresses: node i is also fd90::i, and its pods are fd91:0:0:i::/64.
CONTROL_IPV6=fd90::100

# Network namespaces. No link leads out of the fabric, so no packet can leave the machine.
NETNS_FABRIC=scalableapp-fabric
NETNS_CONTROL=scalableapp-control

# One cgroup holds every process of the cluster: what lies below it is ours and nothing else is.
CGROUP=scalableapp

CACHE=${SCALABLEAPP_CACHE:-${XDG_CACHE_HOME:-${HOME:?set HOME or SCALABLEAPP_CACHE}/.cache}/scalableapp}
# Same file system as the cache: nodes hard-link the image store.
STATE=${SCALABLEAPP_STATE:-$CACHE/state}
# A running cluster keeps the certificates it began with, whatever is renewed in the cache.
PKI_CACHE=$CACHE/pki
PKI=$STATE/pki

# The standard places of kubelet, containerd and CNI. Each node binds its own folders over them.
NODE_MOUNT_POINTS="/var/lib/kubelet /var/lib/containerd /var/log/pods /var/log/containers
/etc/cni /etc/cni/net.d /var/lib/cni /etc/kubernetes"

node_index() { echo "${1#kn}"; }
node_ip() { echo "10.90.0.${1#kn}"; }
node_netns() { echo "scalableapp-$1"; }
# Written by `up`; the zones go round robin over the nodes.
zone_count() { cat "$STATE/zones"; }
zone_of() { echo "z$(((${1#kn} - 1) % $(zone_count) + 1))"; }
all_nodes() { [ ! -d "$STATE/nodes" ] || find "$STATE/nodes" -mindepth 1 -maxdepth 1 -printf '%f\n' | sort -V; }
all_zones() { seq -f 'z%g' "$(zone_count)"; }
nodes_of_zone() {
    local node
    for node in $(all_nodes); do
        [ "$(zone_of "$node")" != "$1" ] || echo "$node"
    done
}
profile() { cat "$STATE/profile" 2>/dev/null; }
# A cluster from before the version could be chosen has no such file.
running_kubernetes() { cat "$STATE/kubernetes" 2>/dev/null || echo "$COMPILED_KUBERNETES"; }
kubernetes_from() { [ "$(running_kubernetes | cut -d . -f 2)" -ge "${1#1.}" ]; }
# "short", or "default" after `up --kubernetes-defaults`.
timers() { cat "$STATE/timers" 2>/dev/null || echo short; }
short_timers() { [ "$(timers)" = short ]; }
# by_timers SHORT DEFAULT
by_timers() { if short_timers; then echo "$1"; else echo "$2"; fi; }

# Of `up --ipv6` and `up --domain`.
family() { cat "$STATE/family" 2>/dev/null || echo IPv4; }
dns_domain() { cat "$STATE/domain" 2>/dev/null || echo cluster.local; }
uses_ipv6() { [ "$(family)" = IPv6 ]; }
by_family() { if uses_ipv6; then echo "$2"; else echo "$1"; fi; }
# The IPv6 address of the machine with this IPv4 address.
as_ipv6() { echo "fd90::${1##*.}"; }
control_address() { by_family $CONTROL_IP $CONTROL_IPV6; }
node_address() { by_family "$(node_ip "$1")" "$(as_ipv6 "$(node_ip "$1")")"; }
dns_address() { by_family 10.96.0.10 fd96::10; }
service_range() { by_family 10.96.0.0/16 fd96::/112; }
pod_range() { by_family 10.91.0.0/16 fd91::/48; }
pods_of_node() { by_family "10.91.${1#kn}.0/24" "fd91:0:0:${1#kn}::/64"; }

# with_addresses FILE: a template with the blanks of the network filled in.
with_addresses() {
    sed -e "s|@DNS@|$(dns_address)|g; s|@PODS@|$(pod_range)|g; s|@DOMAIN@|$(dns_domain)|g; s|@DNS_SECONDS@|$(by_timers 5 30)|g" \
        -e "s|@CONTROL@|$(control_address)|g; s|@FAMILY@|$(family)|g; s|@ANYWHERE@|$(by_family 0.0.0.0/0 ::/0)|g" "$1"
}
