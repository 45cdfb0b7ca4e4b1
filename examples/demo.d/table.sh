# The acts of the demonstration and the table they end in.
#
#   act FUNCTION SECONDS TITLE  adds an act that takes about so long on 2 fast CPUs. FUNCTION says in $outcome what came of it,
#                               and fails to end the demonstration
#   leftOut TITLE WHY           adds a row for an act that is not played
#   play                        announces the time, runs the acts, and prints the table
#
# shellcheck shell=bash disable=SC2034,SC2154

acts=() rows=() skippedRows=()
expectedSeconds=0
outcome=

act() {
    acts+=("$1 $3")
    expectedSeconds=$((expectedSeconds + $2))
}

play() {
    local entry number=0 minutes=$(((expectedSeconds + 59) / 60))
    title "${#acts[@]} steps: about $minutes minutes on 2 fast CPUs, and $((minutes * 9 / 5)) on slow ones"
    for entry in "${acts[@]}"; do
        number=$((number + 1))
        titlePrefix="[$number/${#acts[@]}] "
        playAct "${entry%% *}" "${entry#* }"
    done
    conclusion
}

playAct() {
    local began=$SECONDS clock
    clock=$(date +%T)
    outcome=
    actTitle=$2
    if "$1"; then
        rows+=("$2|$clock|$(spell $((SECONDS - began)))|${outcome:-ok}")
        return
    fi
    rows+=("$2|$clock|$(spell $((SECONDS - began)))|FAILED${outcome:+: $outcome}")
    saveEvidence
    conclusion
    exit 1
}

leftOut() {
    skippedRows+=("$1|-|-|skipped: $2")
}

row() {
    printf '%s%-37s  %-8s  %12s  %s%s\n' "$5" "$1" "$2" "$3" "$4" "$plain"
}

conclusion() {
    local line what clock took result colour
    echo
    row "What" "Began" "Took" "Result" "$bold"
    for line in "${rows[@]}" "${skippedRows[@]}"; do
        IFS='|' read -r what clock took result <<<"$line"
        colour=
        [[ $result != FAILED* ]] || colour=$red
        row "$what" "$clock" "$took" "$result" "$colour"
    done
    echo
    if [ -n "${verdict:-}" ]; then
        if [ "$verdict" = Resilient ]; then
            printf '%sVerdict of the last chaos run: %s%s\n' "$bold$green" "$verdict" "$plain"
        else
            printf '%sVerdict of the last chaos run: %s%s\n' "$bold$red" "$verdict" "$plain"
        fi
    fi
    printf 'Whole demonstration: %s\n' "$(spell $SECONDS)"
}
