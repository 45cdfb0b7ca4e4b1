# The service images (PostgreSQL, Redis, ...): built once from Debian packages, kept by content.

OLDEST_SERVERS="postgres redis rabbitmq haproxy nginx pgbouncer"
DOCKER_WAY='"docker build -t scalableapp-test --target test . && docker run scalableapp-test" (see "On a laptop" in README.md)'

images_key() { content_key images/build images/layers.sh images/oci.py images/pause.c images/web.c; }
images_folder() { echo "$CACHE/images-$(images_key)"; }
servers_key() { echo "$(content_key images/servers images/debian.sh images/oci.py images/rabbitmq-defaults.escript)$(! have_micromamba || echo c)"; }
servers_folder() { echo "$CACHE/servers-$(servers_key)"; }

# debian_mirror: the mirror this machine already uses for its Debian release, whichever that is, as apt itself
# resolves it (both formats of source lists, and "mirror+file:" lists).
debian_mirror() {
    local uri
    uri=${SCALABLEAPP_DEBIAN_MIRROR:-$(apt-get indextargets --format '$(CODENAME)|$(COMPONENT)|$(LABEL)|$(REPO_URI)' \
        'Identifier: Packages' 2>/dev/null | awk -F '|' '
            $2 == "main" && $3 == "Debian" && !debian { debian = $4 }
            $2 == "main" && $1 == "bookworm" && !bookworm { bookworm = $4 }
            END { print (debian ? debian : bookworm) }')} || :
    case $uri in
        mirror+file:*) uri=$(awk 'NF && $1 !~ /^#/ { print $1; exit }' "${uri#mirror+file:}") ;;
    esac
    [ -n "$uri" ] || die "$(why_no_mirror)"
    echo "$uri"
}

why_no_mirror() {
    if grep -qsx ID=debian /etc/os-release; then
        echo "apt knows no Debian mirror: run apt-get update, or name a mirror in SCALABLEAPP_DEBIAN_MIRROR"
    else
        echo "this system is not Debian, whose packages the images are made of: use $DOCKER_WAY"
    fi
}

images_built() { [ -e "$(images_folder)/done" ] && [ -e "$(servers_folder)/done" ]; }

images_build() {
    images_with images/build "$(images_folder)" "pause:1 and web:1"
    images_with images/servers "$(servers_folder)" "current servers"
}

tools_folder() { echo "$(images_folder)/tools-$(content_key images/tools)"; }
oldest_folder() { echo "$(tools_folder)/$1-$(content_key images/oldest)"; }

# test_images_build [SERVER...]: base:1, tools:1 and the oldest version of these servers. One build runs at a time, because all
# share the work folder and the package cache.
test_images_build() (
    exec 9>"$CACHE/oldest.lock"
    flock 9
    images_build
    images_with images/tools "$(tools_folder)" "base:1 and tools:1"
    for server; do
        images_with images/oldest "$(oldest_folder "$server")" "the oldest $server" "$(tools_folder)/base" "$server"
    done
)

# images_with SCRIPT OUT_FOLDER WHAT [ARGUMENT...]
images_with() {
    local out=$2 work=$CACHE/images-work mirror
    [ ! -e "$out/done" ] || return 0
    say "images: building $3 (once per machine)"
    rm -rf --one-file-system "$work" "$out"
    mkdir -p "$work" "$out" "$CACHE/packages"/{bootstrap,archives,lists}
    mirror=$(debian_mirror)
    with_progress "images" - unshare --mount --propagation private -- \
        "$HERE/$1" "$out" "$work" "$CACHE/packages" "$mirror" "${@:4}" ||
        die "images: building failed; its logs are in $work"
    rm -rf --one-file-system "$work"
    touch "$out/done"
    say "images: packed, $(du -sm "$out" | cut -f1) MB"
}
