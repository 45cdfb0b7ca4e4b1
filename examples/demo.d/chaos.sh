# The chaos runs, and their scorecard.
#
# shellcheck shell=bash disable=SC2034,SC2154

verdict=
runs=()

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

# ordersOf RUN: what the visitors saw. Nothing if they placed no orders.
ordersOf() {
    local orders='.status.measurements.journeys[?(@.name=="order")]'
    inShop get chaosrun "$1" -o "jsonpath={$orders.finished} {$orders.failed}" 2>/dev/null |
        awk 'NF { printf "%d of %d orders failed; ", $2, $1 }'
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
    runs+=("$run")
    outcome="$verdict; $(ordersOf "$run")$(writesOf "$run")"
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

# The zone whose loss costs most: the database has to fail over as well.
pickZone() {
    zoneOfPod "$(primaryOf)"
}

zoneStatus() {
    lastWords "$LOGS/zone.log"
}

zoneRunExists() {
    inShop get chaosrun lose-a-zone-1 >/dev/null 2>&1
}

nodeStatus() {
    kube --request-timeout=4s get nodes -l "topology.kubernetes.io/zone=$zone" --no-headers 2>/dev/null | awk '{ printf "%s %s  ", $1, $2 }'
}

nodesBack() {
    ! kube --request-timeout=4s get nodes --no-headers 2>/dev/null | grep -qw NotReady && clusterIsUp
}

# Kubernetes ignores zones when it scales in. With two of three web pods in the zone, the run would refuse to start.
spreadWebPods() {
    local extra
    mapfile -t extra < <(readyPods | grep -wFf <(nodesOf "$zone") | awk 'NR > 1 { print $1 }')
    [ ${#extra[@]} -gt 0 ] || return 0
    note "scaling in left more than one web pod in $zone: replacing ${extra[*]}"
    inShop delete pod "${extra[@]}" >/dev/null && await 90 "the tier is back at $leastPods pods" settled scaleStatus
}

loseZone() {
    local judged
    zone=$(pickZone)
    title "$actTitle: $zone, with the database's primary"
    [ -n "$zone" ] || { outcome="no zone to switch off"; return 1; }
    note "nodes: $(nodesOf "$zone" | tr '\n' ' ')"
    spreadWebPods || return
    besideTheCluster "$build" || { outcome="the chaos process could not be moved"; return 1; }
    dark=$zone
    sed "s,zone: ZONE,zone: $zone," examples/demo.d/zone.yaml | kube apply -f - | sed 's/^/   /' || return
    await 60 "the run has begun" zoneRunExists besideSays || return
    # One process follows the run: starting kubectl for each poll takes CPU time that the run's observers need.
    serve zone plugin chaos watch lose-a-zone-1
    awaitPause=1 await 240 "the run has a verdict" zoneJudged zoneStatus || return
    unset 'pagePids[-1]'
    besideEnds
    runs+=(lose-a-zone-1)
    judged=$(plugin chaos report lose-a-zone-1 -o text)
    # The verdict, what was predicted beside what was seen, and what happened when.
    echo "   ${judged//$'\n'/$'\n'   }"
    await 60 "its nodes are Ready" nodesBack nodeStatus || return
    dark=
    outcome="$(sed -n '1s/^Warning: .*/&; /p' <<<"$judged")$verdict; $(
        sed -n '/^  /{s/^ *//p;q}' <<<"$judged"); $(ordersOf lose-a-zone-1)$(writesOf lose-a-zone-1); $(
        inShop get chaosrun lose-a-zone-1 -o 'jsonpath={range .status.comparison[*]}{.holds}{"\n"}{end}' |
            awk '/true/ { held++ } /true|false/ { all++ } END { printf "%d of %d predictions held", held, all }')"
    [ "$verdict" != Resilient ] || good "$outcome"
    [ "$verdict" = Resilient ]
}

zoneJudged() {
    ! kill -0 "${pagePids[-1]}" 2>/dev/null && runDone lose-a-zone-1
}

# Two experiments that the other acts do not show. The whole suite takes several times as long.
gameDay() {
    title "$actTitle"
    plugin chaos suite shop --only web-pod,cache-primary --rate 20 2>&1 | sed -u 's/^/   /' || return
    runs+=(shop-suite-{web-pod,cache-primary}-1)
    outcome=Resilient
}

scorecard() {
    local file=$results/scorecard.html
    title "$actTitle"
    plugin chaos scorecard "${runs[@]}" | sed 's/^/   /' && plugin chaos scorecard "${runs[@]}" -o html >"$file" || return
    outcome=${file#"$PWD/"}
    good "For a browser: $outcome"
}
