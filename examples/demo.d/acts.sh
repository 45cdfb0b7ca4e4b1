# The acts, in the order of examples/demo. Each says in $outcome what came of it.
#
# shellcheck shell=bash disable=SC2034,SC2154

verdict=
leastPods=3  # spec.web.autoscaling.minReplicas

prepare() {
    step "$actTitle" tests/setup/install build cluster && tests/setup/system-files repair-advice
}

checkMachine() {
    step "$actTitle" "$cluster" preflight
}

# The tests' build, so that neither compiles again what the other has built.
compile() {
    step "$actTitle: configure" cmake --preset dev &&
        step "$actTitle: compile" cmake --build "$build" -j "$(tests/setup/compile-jobs)" --target programs
}

raise() {
    local used=(operator shop patroni)
    clusterIsUp || raised=yes
    step "Kubernetes $("$cluster" version) and images, built once" "$cluster" build &&
        step "$actTitle" "$cluster" up --nodes 6 --zones 3 && step "Images" makeImages "$build" "${used[@]}" &&
        step "Images into the nodes" loadImages "$build" "${used[@]}" || return
    outcome="$(kube get nodes --no-headers | grep -cw Ready) nodes Ready, Kubernetes $(kube version -o yaml |
        sed -nE '/serverVersion/,$s/.*gitVersion: //p')"
}

# No act has a bucket, but the examples that people try on a kept cluster do.
addBucketImage() {
    step "$actTitle" makeImages "$build" bucket && step "Image into the nodes" loadImages "$build" bucket
}

install() {
    local id=$operatorImage
    [ -n "$kubeconfig" ] || id=$(buildId "$build")
    [ -n "$raised" ] || rememberWhatIsThere || return
    step "$actTitle" installOperator "$id" || return
    outcome="$(kube -n "$system" get pods --no-headers | grep -cw Running) pods"
}

shopReady() {
    [ "$(inShop get scalableapp shop -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}' 2>/dev/null)" = True ]
}

shopStatus() {
    echo "ready pods: $(readyCount); $(inShop get scalableapp shop \
        -o 'jsonpath={.status.conditions[?(@.type=="Ready")].message}' 2>/dev/null)"
}

deploy() {
    ! kube get namespace shop >/dev/null 2>&1 ||
        step "An earlier shop goes" kube delete namespace shop --timeout=120s || return
    title "$actTitle"
    sed "s,image: shop:1,image: $shopImage," examples/demo.d/shop.yaml | kube apply -f - | sed 's/^/   /' || return
    await 240 "the shop is Ready" shopReady shopStatus || return
    inShop get scalableapp shop | sed 's/^/   /'
    startClient visitor / 5 3600
    await 60 "a visitor is served" visitorRuns shopStatus || return
    outcome="$(readyCount) pods in $(readyPods | while read -r pod _; do zoneOfPod "$pod"; echo; done | grep . | sort -u | wc -l) zones"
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
    echo "CPU $(cpuOfTarget) % of the request (aim 60 %), $(wanted) pods wanted, $(readyCount) ready"
}

scaleOut() {
    title "$actTitle"
    await 90 "the autoscaler has figures" metricSeen scaleStatus || return
    local began reacted
    before=$(wanted)
    startClient load '/burn?ms=20' 15 600
    began=$SECONDS
    await 120 "more pods are wanted" moreWanted scaleStatus || return
    reacted=$((SECONDS - began))
    await 120 "they are Ready" allThere scaleStatus || return
    outcome="$before -> $(readyCount) pods; wanted after $reacted s, Ready after $((SECONDS - began)) s"
    good "$outcome"
    stopClient load
}

runDone() {
    verdict=$(inShop get chaosrun "$1" -o 'jsonpath={.status.verdict}' 2>/dev/null)
    [ -n "$verdict" ]
}

primaryOf() {
    inShop get scalableapp shop -o 'jsonpath={.status.database.primary}' 2>/dev/null
}

# writesOf RUN: what became of the records that the run wrote.
writesOf() {
    local writes=.status.measurements.writes
    inShop get chaosrun "$1" -o "jsonpath={$writes.longestGapMilliseconds} {$writes.lost} {$writes.acknowledged}" 2>/dev/null |
        awk 'NF == 3 { printf "%.1f s without writes, %d of %d acknowledged writes lost", $1 / 1000, $2, $3 }'
}

# strikePrimary FILE RUN...: Inconclusive means that a run could not measure, here usually for lack of CPU. Then the next one follows.
strikePrimary() {
    local file=$1 run
    shift
    title "$actTitle: $(primaryOf)"
    for run; do
        plugin chaos run -f "examples/demo.d/$file" 2>&1 | sed -u 's/^/   /'
        runDone "$run" || return
        [ "$verdict" = Inconclusive ] || break
    done
    outcome="$verdict; $(writesOf "$run")"
    [ "$verdict" != Resilient ] || good "$outcome"
    [ "$verdict" = Resilient ]
}

losePrimary() {
    strikePrimary experiment.yaml lose-the-primary-{1,2}
}

# Not repeated, because a database allows one such failover in ten minutes.
freezeCommits() {
    strikePrimary freeze.yaml freeze-commits-1
}

settled() {
    [ "$(wanted)" = "$leastPods" ] && [ "$(readyCount)" = "$leastPods" ]
}

scaleIn() {
    title "$actTitle"
    await 180 "the tier is back at $leastPods pods" settled scaleStatus || return
    outcome="$(readyCount) pods"
}

# The zone whose loss costs most: the database has to fail over as well.
pickZone() {
    zoneOfPod "$(primaryOf)"
}

# One call of kubectl: several at once take the CPU time that the run's observer needs.
zoneStatus() {
    inShop get chaosrun lose-a-zone-1 -o 'jsonpath={.status.phase}: {.status.timeline[-1:].what}' 2>/dev/null
}

nodeStatus() {
    kube --request-timeout=4s get nodes -l "topology.kubernetes.io/zone=$zone" --no-headers 2>/dev/null | awk '{ printf "%s %s  ", $1, $2 }'
}

nodesBack() {
    ! kube --request-timeout=4s get nodes --no-headers 2>/dev/null | grep -qw NotReady && clusterIsUp
}

loseZone() {
    local judged
    zone=$(pickZone)
    title "$actTitle: $zone, with the database's primary"
    [ -n "$zone" ] || { outcome="no zone to switch off"; return 1; }
    note "nodes: $(nodesOf "$zone" | tr '\n' ' ')"
    besideTheCluster "$build" || { outcome="the chaos process could not be moved"; return 1; }
    dark=$zone
    sed "s,zone: ZONE,zone: $zone," examples/demo.d/zone.yaml | kube apply -f - | sed 's/^/   /' || return
    awaitPause=4 await 240 "the run has a verdict" zoneJudged zoneStatus || return
    besideEnds
    judged=$(plugin chaos report lose-a-zone-1 -o text)
    # The verdict, what was predicted beside what was seen, and what happened when.
    echo "   ${judged//$'\n'/$'\n'   }"
    await 60 "its nodes are Ready" nodesBack nodeStatus || return
    dark=
    outcome="$(sed -n '1s/^Warning: .*/&; /p' <<<"$judged")$verdict; $(
        sed -n '/^  /{s/^ *//p;q}' <<<"$judged"); $(writesOf lose-a-zone-1); $(
        inShop get chaosrun lose-a-zone-1 -o 'jsonpath={range .status.comparison[*]}{.holds}{"\n"}{end}' |
            awk '/true/ { held++ } /true|false/ { all++ } END { printf "%d of %d predictions held", held, all }')"
    [ "$verdict" != Resilient ] || good "$outcome"
    [ "$verdict" = Resilient ]
}

zoneJudged() {
    runDone lose-a-zone-1
}
