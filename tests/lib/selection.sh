# Which tests of a stage run: -k, --long, --stalest, --changed and --resume. Uses the variables of tests/run.
#
# shellcheck shell=bash disable=SC2154

selection() {
    python3 -B tests/lib/selection.py "$1" "$LOGS/selection.json" "${@:2}"
}

isNarrowed() {
    [ -n "${changed:-}${resume:-}" ]
}

# beginSelection SETTINGS: a pass counts for --resume only with the same settings.
beginSelection() {
    ! isNarrowed || selection begin "$1" ${changed:+"$changed"}
}

# testsWith CTEST_OPTION...: the names of the tests that these options choose, without fixtures.
testsWith() {
    ctest --test-dir "$build" -N -FA '.*' "$@" 2>/dev/null | sed -nE 's/^ *Test *#[0-9]+: //p'
}

# All tests of these stages are long, so naming the stage is enough to run them.
isLongStage() {
    [[ $1 =~ ^(soak|cluster)$ ]]
}

# The check of the chart needs the Helm that the stage component builds.
labelsOutsideLint() {
    local labels=none
    { [ -z "${rest:-}" ] && ! wants unit; } || labels+='|unit'
    wants component || labels+='|component'
    echo "$labels"
}

# choice STAGE: ctest's arguments for the tests that -k names, or all but the long ones.
# STAGE can be several, as in unit+bundle. A test that lint shares with another stage runs once.
choice() {
    local excluded=none  # one expression, because several -LE exclude only the tests that match them all
    printf '%s\n' -L "^(${1//+/|})\$"
    case $1 in
        component) ! wants lint || excluded=lint ;;
        lint) excluded=$(labelsOutsideLint) ;;
    esac
    if [ -n "$filter" ]; then
        printf '%s\n' -R "$filter"
    elif [ -n "${stalest:-}" ]; then
        printf '%s\n' -L '^long$'
    elif [ -z "${long:-}" ] && ! isLongStage "$1"; then
        excluded+='|long'
    fi
    printf '%s\n' -LE "^($excluded)\$"
}

# pending STAGE: lines "<position> <name>" of the tests that have to run. Fixtures have no position: ctest adds them itself.
pending() {
    local chosen longTests=
    mapfile -t chosen < <(choice "$1")
    [ -z "${changed:-}" ] || isLongStage "$1" || longTests=$(testsWith -L '^long$')
    testsWith "${chosen[@]}" |
        if isNarrowed; then selection pending <(echo "$longTests") ${resume:+"$resume"}; else awk '{ print NR, $0 }'; fi | onlyStalest
}

onlyStalest() {
    if [ -s "$LOGS/stalest" ]; then awk 'NR == FNR { chosen[$1]; next } $2 in chosen' "$LOGS/stalest" -; else cat; fi
}

# After the build, because the test programs list their tests.
chooseStalest() {
    local stage chosen
    [ -n "${stalest:-}" ] || return 0
    chosen=$(for stage in "${stages[@]}"; do names "$stage"; done | python3 -B tests/lib/stalest.py choose "$stalest") ||
        { lost "The stalest tests could not be chosen"; return; }
    echo "$chosen" >"$LOGS/stalest"
}

recordLongPasses() {
    [ -z "${stalest:-}${long:-}" ] || [ -n "${list:-}" ] || python3 -B tests/lib/stalest.py record "$LOGS"/results/*.xml
}

# ctestArguments STAGE: by position, because thousands of names exceed the size of a regular expression that ctest accepts.
ctestArguments() {
    choice "$1"
    { ! isNarrowed && [ -z "${stalest:-}" ]; } || printf '%s\n' -I "0,0,0,$(pending "$1" | cut -d ' ' -f 1 | paste -sd ,)"
}

names() {
    pending "$1" | cut -d ' ' -f 2-
}

# An error of the selection must not look like a stage without tests.
matches() {
    local found
    found=$(names "$1") || lost "The tests of the stage $1 could not be listed"
    [ -n "$found" ]
}

# recordPasses LOG...: adds to the file of --resume. It reads ctest's log, because an interrupted ctest writes no JUnit file.
recordPasses() {
    [ -n "${resume:-}" ] && [ -s "$LOGS/selection.json" ] || return 0
    passedIn "$@" 2>/dev/null | sort -u | selection stamp | sed "s/^/${commit:-unknown} /" >>"$resume"
}

# The names go to stdout, and the expected time to stderr.
listTests() {
    local stage chosen seconds guessed total=0 unknown=0
    for stage in "${stages[@]}"; do
        matches "$stage" || continue
        names "$stage" | sed "s/^/$stage  /"
        mapfile -t chosen < <(ctestArguments "$stage")
        read -r seconds guessed < <(ctest --test-dir "$build" --show-only=json-v1 -FA '.*' "${chosen[@]}" 2>/dev/null |
            python3 -B tests/lib/durations.py expected "$(jobsOf "$stage")")
        # Starting the cluster, loading the images and installing the operator.
        [ "$stage" != e2e ] || seconds=$((seconds + 60))
        total=$((total + seconds)) unknown=$((unknown + guessed))
    done
    echo "expected: $(((total + 59) / 60)) min on 2 CPUs, without the build$(
        [ $unknown = 0 ] || echo "; $unknown tests have no time in tests/durations and are estimated")" >&2
    [ ${#brokenSteps[@]} = 0 ]
}
