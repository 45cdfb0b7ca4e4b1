# What the tests platform-* share: an application with every tier serves, fails over and is restored. Sourced after lib.sh.
# shellcheck shell=bash
build=$(realpath "${1:?name the build folder}")
cd "$TESTS/../../.." || exit 2
. tests/lib/cluster.sh

in_shop() { k -n shop "$@"; }
plugin() { "$CLUSTER" exec -- "$(built kubectl-scalableapp "$build")" -n shop "$@"; }
becomes() { in_shop wait --for=condition="$2" "scalableapp/$1" --timeout=480s; }

# require TEXT CMD...: like check, but a failure ends the test.
require() {
    check "$@"
    [ "$FAILED" != 0 ] || return 0
    in_shop get pods -o wide
    in_shop get scalableapps -o 'jsonpath={range .items[*].status.conditions[?(@.status!="True")]}{.type}: {.message}{"\n"}{end}'
    [ -z "${KEEP_FAILED_CLUSTER:-}" ] || export RAISED=
    finish
}

# install_operator HELM_OPTION...
install_operator() {
    require "the images are built" makeImages "$build"
    require "the images are loaded" loadImages "$build" "${ourImages[@]}"
    require "the chart is installed" installOperator "$(buildId "$build")" "$@"
}

# visit PATH CURL_OPTION...: through the public Service, from a node.
visit() {
    local address
    address=$(in_shop get service shop -o 'jsonpath={.spec.clusterIP}')
    [[ $address != *:* ]] || address="[$address]"
    nsenter --net="$("$CLUSTER" netns kn1)" curl --noproxy '*' -gfsS -m 10 "http://$address$1" "${@:2}"
}

order_is_handled() { visit "/orders?key=$1" | grep handled; }

# order KEY: uses the edge, the load balancer, the pooler, the database, the queue and a worker.
order() {
    eventually 30 "an order is accepted" visit /orders -d "product=3&quantity=1&name=me&key=$1"
    eventually 60 "a worker handles it" order_is_handled "$1"
}

upload() {
    visit "$(visit /pictures/link -d bytes=5 | python3 -c 'import json, sys; print(json.load(sys.stdin)["url"])' |
        sed -E 's,^https?://[^/]*,,')" -X PUT --data-binary hello
}

serves() {
    require "the application is deployed" plugin deploy -f "$TESTS/manifests/every-tier.yaml" --timeout 600
    require "it is Ready" becomes shop Ready
    order before-the-failover
    check "a file is uploaded" upload
    check "Redis takes a write" plugin redis-cli shop -- set a b
    check_says '^OK' "and acknowledges it"
    check "run reaches the database" plugin run shop -- shop migrate
    in_shop create job once --from=cronjob/shop-job-yearly
    check "a job completes" in_shop wait --for=condition=Complete job/once --timeout=120s
    require "the first backup is taken" becomes shop BackupReady
}

fails_over() {
    check "the primary is killed, and the ledger loses no write" plugin chaos run -f "$TESTS/manifests/primary-kill.yaml"
    order after-the-failover
}

is_restored() {
    require "a backup is taken" plugin backup now shop
    plugin restore shop |
        k patch --local -f - -o yaml --type merge -p '{"spec": {"database": {"replicas": 0, "pooler": null, "backup": null}}}' >"$WORK/restored.yaml"
    require "a restore starts" in_shop apply -f "$WORK/restored.yaml"
    require "the database is restored" becomes shop-restored DatabaseReady
    require "the bucket is restored" becomes shop-restored BucketReady
    check "both orders are back" test "$(plugin psql shop-restored -- -Atc 'select count(*) from orders')" = 2
    check "the file is back" test "$(in_shop get scalableapp shop-restored -o 'jsonpath={.status.bucket.restored.files}')" = 1
}

every_tier_works() {
    serves
    fails_over
    is_restored
    # By now the load balancers know the web pods only through DNS.
    order at-the-end
    require "the application is still Ready" becomes shop Ready
}
