# What is made once per machine, all of it.

caches_filled() {
    [ -e "$(addons_folder)/done" ] && [ -e "$(binaries_folder)/done" ] && [ -e "$(images_folder)/done" ] &&
        [ -e "$(servers_folder)/done" ] && [ -e "$(store_folder)/done" ] && pki_fresh
}

build_caches() {
    mkdir -p "$CACHE"
    together control_plane_build images_build
    store_build
    prune_caches
}

# tests/cluster/api-server fills these caches too, without the cluster's lock.
control_plane_build() (
    exec 9>"$CACHE/api-server.lock"
    flock 9
    binaries_build
    pki_build
)

# together CMD...: side by side; the packages of images wait more than they work. When one fails the others still end: what
# they made is there for the next time.
together() {
    local command pid running=() failed=
    for command; do
        "$command" &
        running+=($!)
    done
    for pid in "${running[@]}"; do wait "$pid" || failed=yes; done
    [ -z "$failed" ] || exit 1
}

# Each kind keeps what is current and the one before it (a branch switched to and fro), and what the running
# cluster uses.
prune_caches() {
    local kind folder
    for kind in addons "bin-$KUBERNETES" images servers store; do
        find "$CACHE" -maxdepth 1 -name "$kind-*" -printf '%T@ %p\n' | sort -rn | cut -d' ' -f2- | tail -n +3 |
            while read -r folder; do
                in_use "$folder" || with_progress "caches: removing what is outdated" - \
                    rm -rf --one-file-system "$folder"
            done
    done
}

in_use() {
    case $1 in
        "$(addons_folder)" | "$(binaries_folder)" | "$(images_folder)" | "$(servers_folder)" | "$(store_folder)") ;;
        "$(readlink -f "$STATE/bin")" | "$(dirname "$(readlink -f "$STATE/bin/etcd")")") ;;
        *) return 1 ;;
    esac
}
