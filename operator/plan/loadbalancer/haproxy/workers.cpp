#include "plan/loadbalancer/haproxy/workers.h"

#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/breaker.h"
#include "plan/loadbalancer/haproxy/dot_segments.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {
namespace {

std::string conditionOfRoute(const HaproxyRoute& route) {
    std::string out;
    if (!route.host.empty()) {
        out += " { req.hdr(host),field(1,:) -i -m str " + asArgument(route.host) + " }";
    }
    // A slash is appended to both paths, so that /chat matches /chat and /chat/1, but not /chatter.
    if (!route.path.empty()) {
        out += " { path,concat(/) -m beg " + asArgument(route.path + "/") + " }";
    }
    return out;
}

}  // namespace

std::string workerRequestRules(const std::vector<HaproxyRoute>& routes) {
    std::string out;
    for (const auto& route : routes) {
        out += "    http-request set-var(txn.worker) str(" + route.worker + ") if" +
               conditionOfRoute(route) +
               "\n    http-request allow if { var(txn.worker) -m found }\n";
    }
    return out;
}

std::string workerBackends(const std::vector<HaproxyRoute>& routes) {
    std::string out;
    for (const auto& route : routes) {
        out += filled(withoutComments(kLoadbalancerHaproxyWorkerCfg),
                      {{"streamPause", std::string(kLoadbalancerHaproxyStreamPauseCfg)},
                       {"worker", route.worker},
                       {"address", route.address}});
        if (!route.path.empty()) {
            // Servlet containers drop a segment's parameters, so "..;a" also means the parent
            // directory.
            out += filled(withoutComments(kLoadbalancerHaproxyWorkerPathCfg),
                          {{"dotSegment", dotSegmentPattern("|;|%3b")}});
        }
        out += "\n";
    }
    return out;
}

}  // namespace plan
