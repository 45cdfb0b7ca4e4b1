# The local cluster with our images and our operator on it, as the tests and the demonstration use it.
#
#   . tests/lib/progress.sh; . tests/lib/cluster.sh
#   makeImages build/dev && loadImages build/dev && installOperator "$(buildId build/dev)"
#
# shellcheck shell=bash

cluster=tests/cluster/cluster
system=scalableapp-system
version=$(sed -nE 's/^project\(scalableapp VERSION ([0-9.]+).*/\1/p' CMakeLists.txt)
compiledKubernetes=$(sed -n 's/^COMPILED_KUBERNETES=//p' tests/cluster/lib/plan.sh)
operatorImage=${OPERATOR_IMAGE:-scalableapp-operator:$version}
shopImage=${SHOP_IMAGE:-shop:1}
patroniImage=scalableapp-patroni:$version
bucketImage=scalableapp-bucket:$version
ourImages=(operator shop patroni bucket)
binaries=(scalableapp-operator scalableapp-chaos scalableapp-probe scalableapp-ledger)

# The words that start kubectl and helm: a path of the local cluster's command, or of what people have. The file goes by the
# environment: kubectl takes no flag before the name of a plugin.
kubectlCommand() {
    if [ -n "${kubeconfig:-}" ]; then
        echo "env KUBECONFIG=$kubeconfig kubectl"
    else
        echo "$PWD/$cluster kubectl"
    fi
}

helmCommand() {
    if [ -n "${kubeconfig:-}" ]; then
        echo "env KUBECONFIG=$kubeconfig helm"
    else
        echo "$PWD/$cluster helm"
    fi
}

kube() {
    # shellcheck disable=SC2046  # a command of several words
    $(kubectlCommand) "$@"
}

clusterIsUp() {
    kube --request-timeout=5s get --raw /readyz >/dev/null 2>&1
}

# The binaries of a build folder, by name.
built() {
    case $1 in
        scalableapp-operator | kubectl-scalableapp) echo "$2/operator/$1" ;;
        shop) echo "$2/examples/shop/$1" ;;
        *) echo "$2/chaos/$1" ;;
    esac
}

# What the binaries are: changes with every build that changes them.
buildId() {
    local name
    for name in "${binaries[@]}" shop; do
        cat "$(built "$name" "$1")"
    done | sha256sum | cut -c1-12
}

# makeImage BUILD NAME
makeImage() {
    local out=$1/images/$2.tar name paths=()
    case $2 in
        operator)
            for name in "${binaries[@]}"; do
                paths+=("$(built "$name" "$1")")
            done
            tests/cluster/image --strip --name "$operatorImage" --entrypoint /usr/bin/scalableapp-operator \
                --copy /usr/share/zoneinfo --copy /etc/ssl/certs/ca-certificates.crt --out "$out" "${paths[@]}" ;;
        shop)
            tests/cluster/image --strip --name "$shopImage" --entrypoint /usr/bin/shop \
                --copy /etc/ssl/certs/ca-certificates.crt --out "$out" "$(built shop "$1")" ;;
        patroni) tests/cluster/images/patroni "$patroniImage" "$out" ;;
        bucket) tests/cluster/images/bucket "$bucketImage" "$out" ;;
    esac
}

# makeImages BUILD [NAME...]: these images, or all of ours, as archives in BUILD/images.
makeImages() {
    local name
    [ $# -gt 1 ] || set -- "$1" "${ourImages[@]}"
    mkdir -p "$1/images"
    for name in "${@:2}"; do
        makeImage "$1" "$name" || return
    done
}

# loadImages BUILD [NAME...]: loads these images into every node. Without names it loads what the default tests use: all of
# ours, the tools, and the PostgreSQL that a major upgrade starts from.
loadImages() {
    local name
    if [ $# = 1 ]; then
        "$cluster" load-tools && "$cluster" load-oldest postgres || return
        set -- "$1" "${ourImages[@]}"
    fi
    for name in "${@:2}"; do
        "$cluster" load-image "$1/images/$name.tar" || return
    done
}

# The chart values that point the default images at those of the local cluster, one argument a line.
localImageValues() {
    [ -n "${kubeconfig:-}" ] || "$cluster" images | awk '{ print "--set-string=defaultImages." $1 "=" $2 }'
}

# installOperator ID [HELM_OPTION...]: installs or upgrades the chart. A new ID restarts the pods when only the image has changed. The
# chart's resources are for a release build: a debug build needs several times the CPU.
installOperator() {
    # shellcheck disable=SC2046  # a command of several words
    $(helmCommand) upgrade --install scalableapp charts/scalableapp --namespace "$system" --create-namespace \
        --set-string "image.repository=${operatorImage%:*}" --set-string "image.tag=${operatorImage##*:}" \
        $(localImageValues) --set chaos.nodeFaults=true,chaos.operatorKill=true,chaos.containerKill=true,chaos.freeze=true \
        --set resources.limits.cpu=null,chaos.resources.limits.cpu=null,chaos.resources.requests.cpu=400m \
        --set-string "podAnnotations.build=$1" --wait --timeout 180s "${@:2}"
}

uninstallOperator() {
    # shellcheck disable=SC2046  # a command of several words
    $(helmCommand) uninstall scalableapp --namespace "$system" --wait --timeout 120s
}
