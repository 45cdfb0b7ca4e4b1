# What the demonstration sees of the cluster: questions through kubectl, as a person would ask them.
#
# shellcheck shell=bash

# Each poll starts kubectl, on the CPUs that the shop needs.
# shellcheck disable=SC2034  # read by await
awaitPause=2

inShop() {
    kube -n shop --request-timeout=4s "$@"
}

conditionOfShop() {
    inShop get scalableapp shop -o "jsonpath={.status.conditions[?(@.type==\"$1\")].$2}" 2>/dev/null
}

# Whether the shop is Ready with its current spec.
shopReady() {
    local ready='.status.conditions[?(@.type=="Ready")]'
    inShop get scalableapp shop -o "jsonpath={$ready.status} {$ready.observedGeneration} {.metadata.generation}" 2>/dev/null |
        grep -qxE 'True ([0-9]+) \1'
}

shopStatus() {
    conditionOfShop Ready message | cut -c 1-160
}

# Ready pods of the web tier: "pod node since" a line.
readyPods() {
    inShop get pods -l scalableapp.dev/app=shop,scalableapp.dev/tier=web -o \
        'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{$p := .}}{{range .status.conditions}}{{if and (eq .type "Ready") (eq .status "True")}}{{$p.metadata.name}} {{$p.spec.nodeName}} {{.lastTransitionTime}}{{"\n"}}{{end}}{{end}}{{end}}{{end}}' \
        2>/dev/null
}

readyCount() {
    readyPods | wc -l
}

wanted() {
    inShop get deployment shop-web -o 'jsonpath={.spec.replicas}' 2>/dev/null
}

# The nodes of a zone, one a line.
nodesOf() {
    kube --request-timeout=4s get nodes -l "topology.kubernetes.io/zone=$1" -o name 2>/dev/null | sed 's,^node/,,'
}

zoneOfPod() {
    local node
    node=$(inShop get pod "$1" -o 'jsonpath={.spec.nodeName}')
    kube get node "$node" -o 'jsonpath={.metadata.labels.topology\.kubernetes\.io/zone}'
}

# startClient NAME PATH RATE SECONDS: a pod that asks the shop at a steady rate and logs what it met.
startClient() {
    sed -e "s,NAME,$1," -e "s,URL,http://shop.shop.svc$2," -e "s,RATE,$3," -e "s,SECONDS,$4," \
        -e "s,IMAGE,$operatorImage," examples/demo.d/client.yaml | inShop apply -f - >/dev/null
}

stopClient() {
    inShop delete pod "$1" --wait=false >/dev/null
}

clientRuns() {
    inShop logs "$1" 2>/dev/null | grep -q '"second":'
}

plugin() {
    local program
    program=$(built kubectl-scalableapp "$build")
    [ -x "$program" ] || program=kubectl-scalableapp
    if [ -n "$kubeconfig" ]; then
        "$program" -n shop --kubeconfig "$kubeconfig" "$@"
    else
        "$cluster" exec -- "$program" -n shop "$@"
    fi
}
