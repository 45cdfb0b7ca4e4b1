# Builds what the chosen tests need, and nothing else. tests/programs.cmake defines the targets. Uses the variables of tests/run.
#
# shellcheck shell=bash disable=SC2154

buildTargets() {
    cmake --build "$build" -j "$(tests/setup/compile-jobs)" --target "$@"
}

# Prints the target test_prep/NAME of each chosen test. The tests within a GoogleTest program have none.
targetsOfChosenTests() {
    local stage chosen
    chosen=$(for stage in "${stages[@]}"; do names "$stage" || exit; done) || return
    ninja -C "$build" -t targets all | sed -n 's|^test_prep/\(.*\): phony$|\1|p' |
        awk 'NR == FNR { chosen[$0]; next } $0 in chosen { print "test_prep/" $0 }' <(echo "$chosen") -
}

# The GoogleTest programs come first, because ctest runs them to list the tests.
buildPrograms() {
    local targets
    buildTargets "${stages[@]/#/tests-}" && targets=$(targetsOfChosenTests) || return
    # shellcheck disable=SC2086  # one target a line
    [ -z "$targets" ] || buildTargets $targets
}
