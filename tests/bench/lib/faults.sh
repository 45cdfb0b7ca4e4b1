# shellcheck shell=bash disable=SC2154
# What benchmarks do to a member of a database, cache or queue, and from where its clients ask. For the local cluster, whose
# nodes run on this machine. Sourced; needs $cluster and $namespace.

kube() { "$cluster" kubectl -n "$namespace" "$@"; }

# processesOf POD [NAME]: those of its containers, or of them the ones that are called so.
processesOf() {
    local uid process
    uid=$(kube get pod "$1" -o 'jsonpath={.metadata.uid}')
    [ ${#uid} = 36 ] || return 1 # an empty one would be found in every process
    for process in $(pgrep -x "${2:-.*}"); do
        ! grep -qs "pod$uid" "/proc/$process/cgroup" || echo "$process"
    done
}

# lose HOW POD PROGRAM: its pod is deleted, its program killed, all of it frozen for 20 s, or its node without power for 25 s.
lose() {
    local node processes
    case $1 in
        delete) kube delete pod "$2" --wait=false >/dev/null ;;
        kill)
            mapfile -t processes < <(processesOf "$2" "$3")
            kill -9 "${processes[@]}" 2>/dev/null || true # the last ones end with the first
            ;;
        freeze)
            mapfile -t processes < <(processesOf "$2")
            kill -STOP "${processes[@]}"
            sleep 20
            kill -CONT "${processes[@]}" 2>/dev/null || true # the kubelet may have ended some
            ;;
        power)
            node=$(nodeOf "$2")
            "$cluster" node off "$node" >/dev/null
            sleep 25
            "$cluster" node on "$node" >/dev/null
            ;;
        *) echo "no such fault: $1" >&2; exit 2 ;;
    esac
}

# How long clients are watched, in seconds: 5 before a fault, and until everything is decided.
watched() {
    case $1 in delete | kill | switchover) echo 25 ;; *) echo 45 ;; esac
}

nodeOf() {
    kube get pod "$1" -o 'jsonpath={.spec.nodeName}'
}

# beside POD COMMAND...: runs it as on a node that stays when the pod's is lost.
beside() {
    local from=kn1
    [ "$(nodeOf "$1")" != kn1 ] || from=kn2
    nsenter --net="$("$cluster" netns "$from")" "${@:2}"
}
