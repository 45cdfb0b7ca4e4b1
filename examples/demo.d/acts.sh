# The acts in which the shop starts, grows, sells and scales. Each says in $outcome what came of it.
#
# shellcheck shell=bash disable=SC2034,SC2154

leastPods=3  # spec.web.autoscaling.minReplicas

# applyShop FILE
applyShop() {
    local manifest=examples/demo.d/$1
    title "$actTitle"
    note "kubectl apply -f $manifest"
    sed -n '/^spec:/,$s/^/   | /p' "$manifest"
    sed "s,image: shop:1,image: $shopImage," "$manifest" | kube apply -f - | sed 's/^/   /' || return
    await 300 "the shop is Ready" shopReady shopStatus || return
    inShop get scalableapp shop | sed 's/^/   /'
    outcome="Ready with $(inShop get pods -l scalableapp.dev/app=shop --no-headers | grep -cw Running) pods"
}

deploy() {
    removeEarlierShop && applyShop first-shop.yaml || return
    outcome+=", $(spell $SECONDS) after the start"
    startClient visitor / 5 3600
    await 60 "a visitor is served" visitorRuns shopStatus
}

grow() {
    applyShop shop.yaml && plugin status shop | sed 's/^/   /'
}

visitorRuns() {
    clientRuns visitor
}

# A visitor's order, by its key; its page says what became of it.
shopPath() {
    echo "/api/v1/namespaces/shop/services/shop:80/proxy$1"
}

orderTaken() {
    printf 'product=3&quantity=1&name=Visitor&key=demo-order' | kube create --raw "$(shopPath /orders)" -f - >/dev/null 2>&1
}

orderHandled() {
    kube get --raw "$(shopPath "/orders?key=demo-order")" 2>/dev/null | grep -q '"handledBy" : "shop-worker'
}

buy() {
    title "$actTitle"
    await 60 "the order is written" orderTaken shopStatus || return
    await 60 "a worker has handled it" orderHandled shopStatus || return
    outcome="ordered, queued and handled by a worker"
    good "$outcome"
}

metricSeen() {
    [ -n "$(cpuOfTarget)" ]
}

moreWanted() {
    local now
    now=$(wanted)
    [ "${now:-0}" -gt "$before" ]
}

allThere() {
    local now
    now=$(wanted)
    [ "${now:-0}" -gt "$before" ] && [ "$(readyCount)" -ge "$now" ]
}

scaleStatus() {
    echo "CPU $(cpuOfTarget) % of the request (target 60 %), $(wanted) pods desired, $(readyCount) ready"
}

scaleOut() {
    title "$actTitle"
    await 90 "the autoscaler has CPU metrics" metricSeen scaleStatus || return
    local began reacted
    before=$(wanted)
    startClient load '/burn?ms=20' 15 600
    began=$SECONDS
    await 120 "the autoscaler adds pods" moreWanted scaleStatus || return
    reacted=$((SECONDS - began))
    await 120 "they are Ready" allThere scaleStatus || return
    outcome="$before -> $(readyCount) pods; scaled up after $reacted s, Ready after $((SECONDS - began)) s"
    good "$outcome"
    stopClient load
}

settled() {
    [ "$(wanted)" = "$leastPods" ] && [ "$(readyCount)" = "$leastPods" ]
}

scaleIn() {
    title "$actTitle"
    await 180 "the tier is back at $leastPods pods" settled scaleStatus || return
    outcome="$(readyCount) pods"
}
