# The programs of the cluster, each kept under the hash of its sources: the add-ons, and one folder
# for each version of Kubernetes, which comes from conda-forge or is compiled from the published Go modules.

KUBERNETES_PROGRAMS="kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl helm"
ADDON_PROGRAMS="metrics-server disk-service"

binaries_key() {
    local -a sources
    mapfile -t sources < <(cd "$HERE" && find tools -type f | sort)
    { echo "$GO_VERSION $KUBERNETES_VERSION" && content_key lib/binaries.sh "${sources[@]}"; } | sha256sum | cut -c1-16
}
addons_folder() { echo "$CACHE/addons-$(binaries_key)"; }
binaries_folder() { echo "$CACHE/bin-$KUBERNETES-$(binaries_key)"; }

# choose_kubernetes [X.Y]: sets KUBERNETES. The default is the newest version that needs no compiling.
choose_kubernetes() {
    KUBERNETES=${1:-${SCALABLEAPP_KUBERNETES:-}}
    [ -n "$KUBERNETES" ] || KUBERNETES=$(have_micromamba && echo "${PACKAGED_KUBERNETES##* }" || echo "$COMPILED_KUBERNETES")
    [[ $KUBERNETES != *' '* && " $PACKAGED_KUBERNETES $COMPILED_KUBERNETES " == *" $KUBERNETES "* ]] ||
        misuse "the Kubernetes version is '$KUBERNETES': use ${PACKAGED_KUBERNETES// /, } (with micromamba) or $COMPILED_KUBERNETES"
}

kubernetes_obtainable() { [ "$KUBERNETES" = "$COMPILED_KUBERNETES" ] || [ -e "$(binaries_folder)/done" ] || have_micromamba; }

linker_flags() {
    local package=k8s.io/component-base/version
    echo "-s -w -X $package.gitVersion=$KUBERNETES_VERSION -X $package.gitMajor=1" \
        "-X $package.gitMinor=${COMPILED_KUBERNETES#1.} -X $package.gitTreeState=clean"
}

# go_build OUT [FLAG...] PACKAGE...
go_build() {
    local out=$1 go
    shift
    go=$(go_command)
    # No debug information is kept: not to make any takes a sixth off the time.
    (cd "$HERE/tools" && with_go_env with_progress "binaries: compiling" "$CACHE/go-build.log" "$go" build -buildvcs=false -trimpath \
        -gcflags=all=-dwarf=false -ldflags "$(linker_flags)" -o "$out/" "$@") ||
        die "compiling failed: $(grep -v '^go: downloading' "$CACHE/go-build.log" | tail -n 3)"
}

# download_etcd OUT: Debian 13's needs only libc. Debian 12 and conda-forge have 3.4, with which the API server refuses the
# streaming lists that the operator uses on real clusters.
download_etcd() (
    # shellcheck source=tests/cluster/images/debian.sh
    . "$HERE/images/debian.sh"
    DEBS=$1/apt MIRROR=$(debian_mirror)
    add_suite trixie
    unpack trixie "$DEBS/root" <<<etcd-server
    mv "$DEBS/root/usr/bin/etcd" "$1/"
    rm -rf "$DEBS"
)

addons_build() {
    local out name flags=()
    out=$(addons_folder)
    [ ! -e "$out/done" ] || return 0
    say "binaries: compiling metrics-server, CoreDNS and the other add-ons (a few minutes, once per machine)"
    rm -rf "$out"
    mkdir -p "$out"
    download_etcd "$out"
    # A compiled Kubernetes shares most of their packages, and has to be optimized.
    [ "$KUBERNETES" = "$COMPILED_KUBERNETES" ] || flags=("${GO_UNOPTIMIZED[@]}")
    go_build "$out" "${flags[@]}" ./addons ./coredns ./network-policies
    for name in $ADDON_PROGRAMS; do ln -s addons "$out/$name"; done
    touch "$out/done"
}

binaries_build() {
    local out name
    addons_build
    out=$(binaries_folder)
    [ ! -e "$out/done" ] || return 0
    rm -rf "$out"
    mkdir -p "$out"
    if [ "$KUBERNETES" = "$COMPILED_KUBERNETES" ]; then compile_kubernetes "$out"; else download_kubernetes "$out"; fi
    for name in $ADDON_PROGRAMS etcd network-policies; do ln -s "../$(basename "$(addons_folder)")/$name" "$out/"; done
    touch "$out/done"
    say "binaries: $("$out/kube-apiserver" --version) is ready"
}

compile_kubernetes() {
    local name
    say "binaries: compiling Kubernetes $KUBERNETES_VERSION and Helm (about 5 minutes on 2 cores, once per machine)"
    go_build "$1" ./kubernetes
    for name in $KUBERNETES_PROGRAMS; do ln -s kubernetes "$1/$name"; done
}

# Only the programs are kept.
download_kubernetes() {
    local work=$1/micromamba log=$CACHE/micromamba.log name
    say "binaries: downloading Kubernetes $KUBERNETES and Helm from conda-forge (once per machine)"
    conda_create "$work" "$log" "kubernetes-server=$KUBERNETES" "kubernetes-client=$KUBERNETES" kubernetes-helm=4 ||
        die "micromamba could not install Kubernetes $KUBERNETES (see $log): set SCALABLEAPP_KUBERNETES=$COMPILED_KUBERNETES to compile that version instead"
    for name in $KUBERNETES_PROGRAMS; do cp -L "$work/env/bin/$name" "$1/"; done
    rm -rf "$work"
}

# kwok outside of its own image knows no life cycle of nodes and pods: these come from its module.
kwok_build() {
    local out folder file
    out=$(addons_folder)
    [ ! -e "$out/kwok-stages.yaml" ] || return 0
    say "binaries: compiling kwok (once per machine)"
    go_build "$out" ./kwok
    folder=$(cd "$HERE/tools" && with_go_env "$(go_command)" list -m -f '{{.Dir}}' sigs.k8s.io/kwok)/kustomize/stage
    for file in node/fast/node-initialize node/heartbeat-with-lease/node-heartbeat-with-lease \
        pod/fast/pod-ready pod/fast/pod-complete pod/fast/pod-delete; do
        cat "$folder/$file.yaml"
        printf '\n---\n'
    done >"$out/kwok-stages.part"
    mv "$out/kwok-stages.part" "$out/kwok-stages.yaml"
}
