# The checks of tests/run that come before the build, so that an unsuitable machine fails in seconds.
#
# shellcheck shell=bash disable=SC2154

# Before the packages: none is installed, or advised, on a machine where it would not help.
checkPrivileges() {
    needsLocalCluster || return 0
    { [ "$(id -u)" = 0 ] && clusterIsUp; } || must "Machine check before the packages" "$cluster" preflight --before-packages
}

checkMachine() {
    local cause
    must "Machine check" tests/setup/can-build "$build" || return
    if needsLocalCluster && ! clusterIsUp; then
        must "Machine check for the cluster" "$cluster" preflight || return
    fi
    ! wants bundle || cause=$(tests/bundle/can-run) || {
        [ -z "$strict" ] || { lost "--strict allows no skipped stage, but $cause"; return; }
        note "the stage bundle will be skipped: $cause"
    }
}
