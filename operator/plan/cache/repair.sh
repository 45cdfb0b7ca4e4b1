#!/bin/sh
# Makes append-only files loadable after Redis has refused them, and keeps what it changes in the directory `broken`. Before each
# change it lowers the member's rank (the file `changed`, see redis.sh), so that a member with complete data is elected first.
# Fails if it cannot help.
. "$(dirname "$0")/common.sh"
cd "$folder/redis" || exit 1
manifest=appendonlydir/appendonly.aof.manifest
repaired=no

# The files of an earlier repair are dropped only if the member has had good data since.
set_aside() {
    [ -e damaged ] || rm -rf broken
    : >damaged
    mkdir -p broken
    repaired=yes
}

rank_at_most() { [ "$(rank)" -le "$1" ] || write_rank "$1"; }

# The sequence numbers of the files of one kind, in ascending order.
numbers() {
    for file in appendonlydir/appendonly.aof.*."$1".*; do
        [ ! -e "$file" ] || echo "$file"
    done | cut -d . -f 3 | sort -n
}

listed() { awk -v kind="$1" '$6 == kind { print "appendonlydir/" $2 }' "$manifest"; }

manifest_is_whole() {
    [ -s "$manifest" ] && [ "$(tail -c 1 "$manifest" | wc -l)" -eq 1 ] || return 1
    [ "$(tr -cd '\000' <"$manifest" | wc -c)" -eq 0 ] || return 1
    ! grep -qvE '^file appendonly[.a-z0-9]+ seq [0-9]+ type [bhi]( [a-z]+ [0-9]+)*$' "$manifest" || return 1
    # Without its last line Redis would ignore the newest commands.
    newest=appendonlydir/appendonly.aof.$(numbers incr | tail -n 1).incr.aof
    [ ! -s "$newest" ] || listed i | grep -qxF "$newest" || return 1
    for file in $(listed b) $(listed i); do
        [ -e "$file" ] || return 1
    done
}

rebuild_manifest() {
    say "the manifest is broken: it is rebuilt from the files that exist"
    rank_at_most "$partial_rank"
    set_aside
    [ ! -e "$manifest" ] || cp "$manifest" broken/
    base=$(numbers base | tail -n 1)
    increments=$(numbers incr)
    # A second base is left from a rewrite that had just ended. The new base contains all increments but the last.
    [ "$(numbers base | wc -l)" -le 1 ] || increments=$(numbers incr | tail -n 1)
    {
        [ -z "$base" ] || echo "file $(basename appendonlydir/appendonly.aof."$base".base.*) seq $base type b"
        for number in $increments; do
            echo "file appendonly.aof.$number.incr.aof seq $number type i"
        done
    } >"$manifest"
    [ -s "$manifest" ] || rm "$manifest"
}

# Cuts the file before its first broken command. Later files depend on what is cut, so they are emptied.
cut_increment() {
    torn=$1
    shift
    before=$(rank)
    rank_at_most "$partial_rank"
    set_aside
    cp "$torn" broken/ || return 1
    echo y | redis-check-aof --fix "$torn" >/dev/null 2>&1 || return 1
    kept=$(wc -c <"$torn")
    commands=$(tail -c "+$((kept + 1))" "broken/${torn##*/}" | tr -d '\000' | grep -c '^[*][0-9]')
    for later in "$@"; do
        mv "$later" broken/ && : >"$later"
    done
    say "$torn was cut after $kept bytes; the original is in $PWD/broken"
    # A power loss tears only the last write. Such data is still better than that of a member that has been down for long.
    if [ "$commands" -le 1 ] && [ $# = 0 ] && [ "$before" -gt $((unknown_rank + 600)) ]; then
        write_rank $((before - 600))
    fi
}

cut_first_broken() {
    while [ $# -gt 0 ]; do
        if [ -s "$1" ] && ! redis-check-aof "$1" >/dev/null 2>&1; then
            cut_increment "$@"
            return
        fi
        shift
    done
}

give_up_data() {
    if redis-check-aof "$manifest" 2>&1 | grep -qE 'RDB format version|Foreign RDB version'; then
        say "a newer Redis wrote this data: set cache.image back"
        return 1
    fi
    if [ "$count" -le 1 ]; then
        say "the data cannot be repaired and there is no other copy; to start empty: kubectl -n ${SET%%.*} delete pvc/data-$POD pod/$POD --wait=false"
        return 1
    fi
    say "the data cannot be repaired: it is moved to $PWD/broken, and this member copies the primary"
    write_rank 0
    set_aside
    mv appendonlydir "broken/$(date +%s)"
}

[ -n "$(numbers base)$(numbers incr)" ] || [ -e "$manifest" ] || exit 1
manifest_is_whole || rebuild_manifest
[ "$1" = manifest ] && exit 0
# shellcheck disable=SC2046  # the names have no spaces
[ "$repaired" = yes ] || cut_first_broken $(listed i) || repaired=no
[ "$repaired" = yes ] || give_up_data
