# Two bad releases, and how each is stopped.
#
# shellcheck shell=bash disable=SC2034,SC2154

releaseIsWithdrawn() {
    [ "$(inShop get scalableapp shop -o 'jsonpath={.status.canary.step}' 2>/dev/null)" = Withdrawn ]
}

migrationIsRefused() {
    [ "$(conditionOfShop Migrated reason)" = MigrationBreaksRelease ]
}

productsAreListed() {
    kube get --raw "$(shopPath /products)" 2>/dev/null | grep -q '"sold"'
}

breakRelease() {
    title "$actTitle"
    inShop patch scalableapp shop --type merge -p '{"spec":{"web":{"canary":{"seconds":30}}}}' >/dev/null &&
        await 180 "the shop is Ready for a canary" shopReady shopStatus || return
    note "it passes its health check, and answers all other requests with status 500"
    inShop patch scalableapp shop --type merge -p '{"spec":{"web":{"env":[{"name":"ERROR_PERCENT","value":"100"}]}}}' |
        sed 's/^/   /' || return
    await 180 "the canary is withdrawn" releaseIsWithdrawn shopStatus || return
    outcome="withdrawn: $(inShop get scalableapp shop -o 'jsonpath={.status.canary.message}')"
    good "$outcome"
    plugin release rollback shop | sed 's/^/   /' || return
    await 120 "the shop is Ready" shopReady shopStatus || return
    plugin release list shop | sed 's/^/   /'
}

dropColumn() {
    local image
    title "$actTitle"
    await 30 "a visitor sees the products" productsAreListed shopStatus || return
    image=$(inShop get pod "$(primaryOf)" -o 'jsonpath={.spec.containers[?(@.name=="postgres")].image}')
    sed "s,IMAGE,$image," examples/demo.d/drop-column.yaml |
        inShop patch scalableapp shop --type merge --patch-file /dev/stdin | sed 's/^/   /' || return
    await 180 "the migration is rolled back" migrationIsRefused shopStatus || return
    note "$(conditionOfShop Migrated message)"
    [ "$(plugin psql shop -- -Atc 'select count(sold) > 0 from products')" = t ] || return
    outcome="refused, and the column is still there"
    good "$outcome"
    inShop patch scalableapp shop --type merge -p '{"spec":{"migration":null}}' >/dev/null &&
        await 120 "the shop is Ready" shopReady shopStatus
}
