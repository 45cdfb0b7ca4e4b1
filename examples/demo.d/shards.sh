# The last acts: the shop is sharded, and gets a further cluster, while customers order.
#
# shellcheck shell=bash disable=SC2034,SC2154

ordered=0 refused=0

shardsStatus() {
    echo "$(conditionOfShop ShardsPlaced message); $(conditionOfShop Ready message | cut -c1-80)"
}

# settledAs REASON: the shop is Ready with its current spec, and ShardsPlaced has this reason.
settledAs() {
    [ "$(conditionOfShop ShardsPlaced observedGeneration)" = "$(inShop get scalableapp shop -o 'jsonpath={.metadata.generation}')" ] &&
        [ "$(conditionOfShop ShardsPlaced reason)" = "$1" ] && shopReady
}

awaitsSplit() {
    settledAs AwaitingSplit
}

# Five new customers order before each poll of the status.
placedUnderLoad() {
    for _ in 1 2 3 4 5; do
        if printf 'product=1&key=c%d-of-the-demo' $((ordered + refused)) | kube create --raw "$(shopPath /orders)" -f - >/dev/null 2>&1; then
            ordered=$((ordered + 1))
        else
            refused=$((refused + 1))
        fi
    done
    settledAs Placed
}

awaitPlacement() {
    local found
    await 600 "every shard is on its cluster" placedUnderLoad shardsStatus || return
    plugin shards shop | sed 's/^/   /'
    found=$(plugin sql shop --all-shards "select count(*) from orders where key like '%-of-the-demo'" | awk '{ all += $2 } END { print all }')
    outcome="$ordered orders so far, $refused refused, $found in the shards; last pause $(
        inShop get scalableapp shop -o 'jsonpath={.status.sharding.lastMove.pauseMilliseconds}') ms"
    [ "$refused" = 0 ] && [ "$found" = "$ordered" ] && good "$outcome"
}

shard() {
    title "$actTitle"
    inShop patch scalableapp shop --type merge --patch-file examples/demo.d/shards.yaml | sed 's/^/   /' || return
    await 600 "every pod routes by key" awaitsSplit shardsStatus || return
    plugin shards split shop --yes | sed 's/^/   /' || return
    awaitPlacement
}

addCluster() {
    title "$actTitle"
    inShop patch scalableapp shop --type merge -p '{"spec":{"database":{"sharding":{"clusters":3}}}}' | sed 's/^/   /' || return
    awaitPlacement
}
