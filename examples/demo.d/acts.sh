# The acts in which the shop starts, grows, sells and scales. Each says in $outcome what came of it.
#
# shellcheck shell=bash disable=SC2034,SC2154

leastPods=3  # spec.web.autoscaling.minReplicas
stepRate=44 stepMilliseconds=500
enoughPods=8  # for the step's 22 requests in flight, at a targetConcurrentRequests of 3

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

loadRuns() {
    clientRuns load
}

enoughReady() {
    [ "$(readyCount)" -ge $enoughPods ]
}

scaleStatus() {
    inShop get deployment shop-web -o 'jsonpath={.spec.replicas} pods desired, {.status.readyReplicas} ready' 2>/dev/null
}

# From the load's first request, by the cluster's own timestamps. A pod's has whole seconds, so this rounds up.
secondsUntilEnough() {
    local stepAt readyAt
    stepAt=$(inShop logs load | sed -nE 's/.*"startedAt":"([^"]+)".*/\1/p')
    readyAt=$(readyPods | awk '{ print $3 }' | sort | sed -n "${enoughPods}p")
    [ -n "$stepAt" ] && [ -n "$readyAt" ] && echo $(($(date -d "$readyAt" +%s) + 1 - $(date -d "$stepAt" +%s)))
}

scaleOut() {
    local seconds
    title "$actTitle"
    await 120 "the tier is at $leastPods pods" settled scaleStatus || return
    note "$stepRate more requests a second, each of which waits for $stepMilliseconds ms: that takes $enoughPods pods, and almost no CPU"
    startClient load "/wait?ms=$stepMilliseconds" $stepRate 600
    await 60 "the load has begun" loadRuns scaleStatus || return
    await 120 "$enoughPods pods are ready" enoughReady scaleStatus || return
    seconds=$(secondsUntilEnough) || { outcome="the load's start or the pods' readiness could not be read"; return 1; }
    stopClient load
    outcome="$leastPods -> $enoughPods pods, ready within $seconds s of the step"
    good "$outcome"
}

settled() {
    [ "$(wanted)" = "$leastPods" ] && [ "$(readyCount)" = "$leastPods" ]
}

scaleIn() {
    title "$actTitle"
    await 180 "the tier is back at $leastPods pods" settled scaleStatus || return
    outcome="$(readyCount) pods"
}
