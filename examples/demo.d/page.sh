# The acts that give a browser something to open: the shop and the live page.
#
# shellcheck shell=bash disable=SC2034,SC2154

pagePort=18080
shopPort=18081
shopAddress=http://127.0.0.1:$shopPort/
pagePids=()

# serve NAME COMMAND...: runs it until closePage.
serve() {
    background "$LOGS/$1.log" "${@:2}"
    pagePids+=("$backgroundPid")
}

# The URL can hold a token, which must not be an argument.
urlAnswers() {
    curl --fail --silent --noproxy '*' --max-time 5 --config - <<<"url = \"$1\"" >/dev/null
}

shopService() {
    kube -n shop get service shop -o 'jsonpath={.spec.clusterIP}:80'
}

shopAnswers() {
    urlAnswers "$shopAddress"
}

shopForwardStatus() {
    lastWords "$LOGS/shop-forward.log"
}

openShop() {
    title "$actTitle"
    if [ -n "$kubeconfig" ]; then
        serve shop-forward kube -n shop port-forward service/shop $shopPort:80
    else
        serve shop-forward "$cluster" forward $shopPort "$(shopService)"
    fi
    await 60 "the shop answers" shopAnswers shopForwardStatus || return
    outcome=$shopAddress
    good "Open the shop in a browser while the demonstration runs: $outcome"
}

pageAddress() {
    grep -oE 'http://[^ ]+' "$LOGS/page.log"
}

pageAnswers() {
    urlAnswers "$(pageAddress)"
}

pageStatus() {
    if pageAddress >/dev/null; then lastWords "$LOGS/forward.log"; else lastWords "$LOGS/page.log"; fi
}

openPage() {
    title "$actTitle"
    serve page plugin open shop --port $pagePort
    [ -n "$kubeconfig" ] || serve forward "$cluster" forward $pagePort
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
