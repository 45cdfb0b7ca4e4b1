# NetworkPolicies are enforced by one daemon a node, which writes them as an nftables table of the node
# (tools/network-policies). Off from the start: six of them cost memory that most tests have no use for.

policies_enforced() { [ -e "$STATE/network-policies" ]; }

nodes_that_are_on() {
    local node
    for node in $(all_nodes); do ! node_is_on "$node" || echo "$node"; done
}

# enforce_policies DELAY: after which a new pod is admitted. Nodes that are off now begin with it at power-on.
enforce_policies() {
    local nodes
    kubectl apply -f "$HERE/manifests/network-policies.yaml" >/dev/null
    ! policies_enforced || [ "$(cat "$STATE/network-policies")" = "$1" ] || ignore_policies
    echo "$1" >"$STATE/network-policies"
    nodes=$(nodes_that_are_on)
    # shellcheck disable=SC2086
    in_parallel guard $nodes
}

guard() {
    alive "$(record_of "$1/network-policies")" || node_daemon "$1" network-policies
    wait_for 30 guarded "$1" || die "$1 enforces nothing: see $STATE/log/$1.network-policies.log"
}
guarded() { policy_table "$1" list; }
policy_table() { nsenter --net="$NETNS_ROOT/$(node_netns "$1")" nft "$2" table ip network-policies; }

ignore_policies() {
    local node
    rm -f "$STATE/network-policies"
    for node in $(nodes_that_are_on); do
        component_crash "$node/network-policies"
        kill_recorded "$(record_of "$node/network-policies")" || die "network-policies of $node does not end"
        ! guarded "$node" >/dev/null 2>&1 || policy_table "$node" delete
    done
}
