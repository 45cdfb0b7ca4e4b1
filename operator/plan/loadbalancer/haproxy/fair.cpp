#include "plan/loadbalancer/haproxy/fair.h"

#include "plan/common/edge_key.h"
#include "plan/common/edge_priority.h"
#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/breaker.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {
namespace {

// The most requests in flight with which a client counts as light. A browser opens six connections.
constexpr int64_t kLightRank = 8;

}  // namespace

bool ordersFairly(const api::Resilience& resilience) {
    return resilience.bulkhead && resilience.bulkhead->fair;
}

std::string fairEdgeRules() {
    const std::string header = kEdgePriorityHeader;
    return "    http-request set-var(txn.first) int(1) if { req.hdr(" + header +
           ") -m found } { req.hdr(x-edge-key) -m str \"${" + kEdgeKeyVariable +
           "}\" }\n    http-request del-header " + header + "\n";
}

std::string fairRankRules(const HaproxyModel& model) {
    std::string out;
    // The health path ranks like a request with credentials, because an outer load balancer would
    // take a 429 for a failed check.
    if (const auto path = distinctHealthPath(model.healthPath); !path.empty()) {
        out += "    acl known path " + asArgument(path) + "\n";
    }
    out += filled(withoutComments(kLoadbalancerHaproxyFairRankCfg),
                  {{"light", std::to_string(kLightRank)}});
    return model.canary ? out + withoutComments(kLoadbalancerHaproxyFairCanaryCfg) : out;
}

std::string fairQueueRules(const std::string& backend, int64_t pending) {
    return filled(withoutComments(kLoadbalancerHaproxyFairQueueCfg),
                  {{"backend", backend},
                   {"light", std::to_string(kLightRank)},
                   {"single", std::to_string(kLightRank + 1)},
                   {"half", std::to_string(pending / 2)},
                   {"most", std::to_string(pending * 3 / 4)},
                   {"all", std::to_string(pending)},
                   {"degraded", kDegradedHeader}});
}

std::string fairClientTable() {
    return "backend fair.clients\n    stick-table type ipv6 size 64k expire 1s store conn_cur\n\n";
}

}  // namespace plan
