# The acts that use the plugin on the local cluster: the live page, and a game day that leaves a scorecard.
#
# shellcheck shell=bash disable=SC2034,SC2154

pagePort=18080
pagePids=()

pageAddress() {
    grep -oE 'http://[^ ]+' "$LOGS/page.log"
}

pageAnswers() {
    curl --fail --silent --noproxy '*' --max-time 5 --config - <<<"url = \"$(pageAddress)\"" >/dev/null
}

pageStatus() {
    tail -qn 1 "$LOGS/forward.log"
}

openPage() {
    title "$actTitle"
    background "$LOGS/page.log" plugin open shop --port $pagePort
    pagePids+=("$backgroundPid")
    background "$LOGS/forward.log" "$cluster" forward $pagePort
    pagePids+=("$backgroundPid")
    await 60 "the page answers" pageAnswers pageStatus || return
    outcome=$(pageAddress)
    good "Watch the rest in a browser: $outcome"
}

closePage() {
    local pid
    for pid in "${pagePids[@]}"; do
        endGroup "$pid"
    done
}

# Two experiments that the other acts do not show. The whole suite takes several times as long.
gameDay() {
    local scorecard=$results/scorecard.html
    title "$actTitle"
    plugin chaos suite shop --only web-pod,cache-primary --rate 20 -o html 2>&1 >"$scorecard" | sed -u 's/^/   /'
    local code=${PIPESTATUS[0]}
    outcome="scorecard in ${scorecard#"$PWD/"}"
    [ "$code" = 0 ] && good "$outcome"
}
