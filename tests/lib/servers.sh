# The versions of the servers that the stages of tests/run use, and their record. Uses the variables of tests/run.
#
# shellcheck shell=bash disable=SC2154

# withServersOf STAGE COMMAND...: the component tests get no PostgreSQL from here. That would put the servers of the cluster that they
# restart into another mount namespace, and the bundle's tests choose their own.
withServersOf() {
    case $1 in
        unit* | bundle) tests/servers/with haproxy nginx redis postgres -- "${@:2}" ;;
        component) tests/servers/with haproxy nginx redis -- "${@:2}" ;;
        *) "${@:2}" ;;
    esac
}

# Downloads them. A series that no package provides any longer is no failure, and neither is a failed download without --strict.
fetchServers() {
    local line
    step "Servers of the default series" tests/servers/with ${strict:+--strict} haproxy nginx redis postgres -- tests/servers/versions ||
        { lost "The servers could not be downloaded"; return; }
    while read -r line; do note "$line"; done < <(grep 'instead$' "$stepLog")
    note "$(grep -E '^[a-z]+:[0-9.]+$' "$stepLog" | paste -sd ' ')"
}

recordVersions() {
    local stage=$1 images
    [ -n "${recordsVersions:-}" ] && [[ $stage =~ ^(unit\+bundle|e2e)$ ]] || return 0
    resultsOf "$LOGS/results/$stage.xml" | awk '{ seen[$1] } END { exit !("passed" in seen) || "failed" in seen }' || return 0
    if [ "$stage" = e2e ]; then
        mapfile -t images < <("$cluster" images | cut -d ' ' -f 2)
    else
        mapfile -t images < <(withServersOf "$stage" tests/servers/versions 2>/dev/null)
    fi
    python3 -B tests/servers/record.py add "${stage%+*}" "${images[@]}" | sed 's/^/   /'
}
