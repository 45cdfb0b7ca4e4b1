# Unpacks packages of any Debian release into a folder, without installing them.
# Needs DEBS (the package cache), MIRROR and UNUSED (a pattern of dependencies to leave out).
# shellcheck shell=bash

KEYS=/usr/share/keyrings/debian-archive-keyring.gpg

# apt with its own lists and an empty status file, so that it resolves every dependency.
own_apt() {
    local command=$1 suite=$2
    shift 2
    "$command" -qq -o "Dir=$DEBS/$suite" -o "Dir::State::status=$DEBS/$suite/status" -o Debug::NoLocking=1 \
        -o APT::Sandbox::User=root -o Acquire::Languages=none -o APT::Install-Recommends=0 "$@"
}

# add_suite SUITE [FURTHER_SUITE...]: MIRROR may be a snapshot, whose lists have expired.
add_suite() {
    local suite=$1 name
    mkdir -p "$DEBS/$suite"/{etc/apt/{apt.conf.d,preferences.d},var/lib/apt/lists/partial,var/cache/apt/archives/partial}
    touch "$DEBS/$suite/status"
    for name; do
        echo "deb [signed-by=$KEYS check-valid-until=no] $MIRROR $name main"
    done >"$DEBS/$suite/etc/apt/sources.list"
    own_apt apt-get "$suite" update
}

# resolved SUITE PACKAGE...: NAME=VERSION of the packages and all their dependencies.
resolved() {
    local suite=$1
    shift
    own_apt apt-get "$suite" --simulate install "$@" | awk '$1 == "Inst" { print $2 "=" substr($3, 2) }' |
        grep -vE "$UNUSED" | sort
}

# unpack SUITE FOLDER < NAME=VERSION lines
unpack() {
    local suite=$1 root=$2 package packages
    mapfile -t packages
    mkdir -p "$root"
    (cd "$DEBS/$suite/var/cache/apt/archives" && own_apt apt-get "$suite" download "${packages[@]}")
    for package in "${packages[@]}"; do
        package=${package/=/_}
        dpkg-deb --fsys-tarfile "$DEBS/$suite/var/cache/apt/archives/${package/:/%3a}"_*.deb |
            tar -x --keep-directory-symlink -C "$root" --exclude='./usr/share/'{doc,man,locale,info,lintian}
    done
}
