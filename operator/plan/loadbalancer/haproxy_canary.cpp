#include "plan/loadbalancer/haproxy_canary.h"

#include "plan/common/canary.h"
#include "plan/common/filled.h"
#include "plan/loadbalancer/embedded.h"
#include "plan/loadbalancer/haproxy_retry.h"

namespace plan {
namespace {

constexpr const char* kStaticFileEndings =
    ".js .mjs .css .map .wasm .woff .woff2 .ttf .otf .png .jpg .jpeg .gif .svg .webp .avif .ico";

std::string canaryShareRules() {
    return filled(withoutComments(kLoadbalancerCanaryShareCfg), {{"file", kCanaryShareFile}});
}

}  // namespace

std::string canaryVariables(const api::Resilience& resilience) {
    // Lets a request for a file finish its second attempt. The retry hop sets the same.
    std::string out = waitsToRetry(resilience) ? "" : "    grace 2s\n";
    for (const char* name : {"test", "new_visitors", "new_failed", "new_slow", "old_visitors",
                             "old_failed", "old_slow"}) {
        out += std::string("    set-var proc.") + name + " int(0)\n";
    }
    return out;
}

std::string canaryVisitorRules(const api::Resilience& resilience) {
    const std::string forRetryHop =
        "    http-request set-header x-scalableapp-canary new if new !{ stopping }\n";
    return canaryShareRules() +
           filled(withoutComments(kLoadbalancerCanaryVisitorsCfg),
                  {{"shared", kSharedRequestHeader}, {"files", kStaticFileEndings}}) +
           // Later rules would switch its second attempt off when the retry budget is spent.
           "    http-request allow if { var(txn.file) -m found }\n" +
           (waitsToRetry(resilience) ? forRetryHop : "");
}

std::string canaryBudgetRules() {
    return "    http-after-response set-var(proc.tokens) var(proc.tokens),add(txn.spent) if "
           "{ var(txn.file) -m found } { var(txn.spent) -m found }\n";
}

std::string canaryFileRoute(const api::Resilience& resilience) {
    // Elsewhere, each hop would add the address again. The retry hop's rules have the same line.
    const std::string address = waitsToRetry(resilience) ? "" : "    option forwardfor\n";
    return address + "    use_backend release.files if { var(txn.file) -m found }\n";
}

std::string canaryFileHop(int64_t requestSeconds, const std::string& routes) {
    // Longer than the queue and the pod together, so that the hop is never the one to give up.
    return filled(withoutComments(kLoadbalancerCanaryFilesCfg),
                  {{"patience", std::to_string(2 * requestSeconds + 10)}}) +
           routes + "\n";
}

std::string canaryAttemptRules() {
    return "    http-request set-var(txn.new) int(1) if { req.hdr(x-scalableapp-canary) -m found "
           "}\n"
           "    http-request del-header x-scalableapp-canary\n";
}

std::string canaryRoute() {
    return "    use_backend canary if { var(txn.new) -m found } { nbsrv(canary) gt 0 }\n";
}

// No cache may give the new release to other visitors, or keep it after it is withdrawn.
std::string canaryResponseRules() {
    return "    http-response set-header cache-control \"private, no-cache\" unless "
           "{ res.hdr(cache-control) -i no-store }\n"
           "    http-response del-header cdn-cache-control\n"
           "    http-response del-header surrogate-control\n";
}

std::string canaryReportRules() {
    return canaryShareRules() + std::string(kLoadbalancerCanaryReportCfg);
}

std::string canaryScript() {
    return filled(kLoadbalancerCanaryLua, {{"file", kCanaryShareFile}});
}

}  // namespace plan
