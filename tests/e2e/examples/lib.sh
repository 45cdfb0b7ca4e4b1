# Shared by the scripts that build the examples' images. They set `example` to the example's folder.
# shellcheck shell=bash

cache=${SCALABLEAPP_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/scalableapp}/examples

instruction() { sed -n "s/^$1 //p" "$example/Dockerfile"; }
digest() { cat "$@" | sha256sum | cut -c1-16; }

image_config() {
    printf '{"User":"%s","WorkingDir":"%s","Cmd":%s}' "$(instruction USER)" "$(instruction WORKDIR)" "$(instruction CMD)"
}

# add_user ROOT: the Dockerfile's USER, with the ID 1000.
add_user() {
    local root=$1 user
    user=$(instruction USER)
    install -d -o 1000 -g 1000 "$root/home/$user"
    printf '%s\n' root:x:0:0::/root:/bin/sh "$user:x:1000:1000::/home/$user:/bin/sh" >"$root/etc/passwd"
    printf '%s\n' root:x:0: "$user:x:1000:" >"$root/etc/group"
    echo 'hosts: files dns' >"$root/etc/nsswitch.conf"
}
