#include "plan/loadbalancer/haproxy/fair.h"

#include "plan/common/edge_key.h"
#include "plan/common/edge_priority.h"
#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/breaker.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {
namespace {

// Clients with at most this many open requests are "light", and are served first. The limit leaves
// room for a browser's six connections.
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
    // Requests that match the ACL `known`, such as those with credentials, are the last to get a
    // 429. Add the health path, because a load balancer in front would treat a 429 as a failure.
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
