# Installs Debian 12 packages into overlay layers on one base. Needs BASE, WORK, DEBS (the package cache) and a mount
# namespace of its own.
# shellcheck shell=bash

LIBRARY=docker.io/library

fail() {
    echo "images: $1: the last lines of $2 are:" >&2
    tail -5 "$2" >&2
    exit 1
}

# The user ids are those of the images of the same names that people know from registries.
add_user() {
    local root=$1 name=$2 id=$3
    chroot "$root" groupadd -r -g "$id" "$name"
    chroot "$root" useradd -r -u "$id" -g "$id" -M -d "/var/lib/$name" -s /bin/sh "$name"
}

# Packages refuse to install over a user whose id is not one of the system's (below 100).
renumber_user() {
    chroot "$1" groupmod -g "$3" "$2"
    chroot "$1" usermod -u "$3" "$2"
}

mount_layer() {
    local layer=$WORK/$1
    mkdir -p "$layer"/{up,work,root} "$DEBS"/{archives,lists}/partial
    mount -t overlay overlay -o "lowerdir=$BASE,upperdir=$layer/up,workdir=$layer/work" "$layer/root"
    mount -t proc proc "$layer/root/proc"
    mkdir -p "$layer/root/var/cache/apt/archives" "$layer/root/var/lib/apt/lists"
    mount --bind "$DEBS/archives" "$layer/root/var/cache/apt/archives"
    mount --bind "$DEBS/lists" "$layer/root/var/lib/apt/lists"
    cat /etc/resolv.conf >"$layer/root/etc/resolv.conf"
}

unmount_layer() {
    umount "$WORK/$1"/root/{proc,var/cache/apt/archives,var/lib/apt/lists}
    umount "$WORK/$1/root"
    rm -rf "$WORK/$1"/up/var/cache/debconf/*-old "$WORK/$1"/up/var/lib/dpkg/*-old \
        "$WORK/$1/up/etc/resolv.conf"
}

# layer NAME USER:ID PACKAGE...: what the packages add to the base.
layer() {
    local name=$1 user=$2 root=$WORK/$1/root
    shift 2
    mount_layer "$name"
    [ "${user#*:}" -lt 100 ] || add_user "$root" "${user%:*}" "${user#*:}"
    if [ "$name" = postgres ]; then
        mkdir -p "$root/etc/postgresql-common"
        echo 'create_main_cluster = false' >"$root/etc/postgresql-common/createcluster.conf"
    fi
    {
        chroot "$root" apt-get update -qq
        DEBIAN_FRONTEND=noninteractive chroot "$root" apt-get install -y -qq --no-install-recommends "$@"
    } >"$WORK/$name.log" 2>&1 || fail "packages of image $name" "$WORK/$name.log"
    [ "${user#*:}" -ge 100 ] || [ "$user" = root:0 ] || renumber_user "$root" "${user%:*}" "${user#*:}"
    if [ "$name" = postgres ]; then # 300 MB of just-in-time compiler that no test needs
        rm -rf "$root"/usr/lib/postgresql/15/lib/{bitcode,llvmjit*} "$root"/usr/lib/*-linux-gnu/libLLVM*
    fi
    unmount_layer "$name"
    echo "images: $name ready ($(du -sm "$WORK/$name/up" | cut -f1) MB)"
}

# spec "NAME..." CONFIG LAYER...
spec() {
    local names=$1 config=$2 name
    shift 2
    for name in $names; do
        printf '%s/%s\t%s' "$LIBRARY" "$name" "$config"
        printf '\t%s' "$@"
        echo
    done
}
