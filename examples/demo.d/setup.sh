# The acts before the first application: packages, build, cluster and operator. Nothing compiles after them.
#
# shellcheck shell=bash disable=SC2034,SC2154

prepare() {
    step "$actTitle: machine check" "$cluster" preflight --before-packages &&
        step "$actTitle" tests/setup/install build cluster && useToolchain && tests/setup/system-files repair-advice
}

checkMachine() {
    step "$actTitle" "$cluster" preflight
}

# On a cluster that was kept.
removeEarlierShop() {
    ! kube get namespace shop >/dev/null 2>&1 || step "Removing the earlier shop" kube delete namespace shop --timeout=180s
}

# The tests' build, so that neither compiles again what the other has built.
compile() {
    removeEarlierShop || return
    step "$actTitle: configure" cmake --preset dev &&
        step "$actTitle: compile" cmake --build "$build" -j "$(tests/setup/compile-jobs)" --target programs
}

compileSeconds() {
    [ -x "$(built scalableapp-operator "$build")" ] && echo 0 || echo 270
}

raiseSeconds() {
    if "$cluster" images >/dev/null 2>&1; then
        echo 45
    elif command -v micromamba >/dev/null; then
        echo 240
    else
        echo 520
    fi
}

usedImages=(operator shop patroni)

# Both wait for downloads much of the time.
buildClusterAndImages() {
    local images failed=0
    makeImages "$build" "${usedImages[@]}" &
    images=$!
    "$cluster" build || failed=1
    wait $images && return $failed
}

raise() {
    clusterIsUp || raised=yes
    step "Kubernetes $("$cluster" version) and images, built once" buildClusterAndImages &&
        step "$actTitle" "$cluster" up --nodes 6 --zones 3 &&
        step "Images into the nodes" loadImages "$build" "${usedImages[@]}" || return
    outcome="$(kube get nodes --no-headers | grep -cw Ready) nodes Ready, Kubernetes $(kube version -o yaml |
        sed -nE '/serverVersion/,$s/.*gitVersion: //p')"
}

install() {
    local id=$operatorImage
    [ -n "$kubeconfig" ] || id=$(buildId "$build")
    [ -n "$raised" ] || rememberWhatIsThere || return
    step "$actTitle" installOperator "$id" || return
    outcome="$(kube -n "$system" get pods --no-headers | grep -cw Running) pods"
}
