#include "plan/loadbalancer/circuits.h"

#include <string_view>

#include "plan/common/children.h"
#include "plan/common/polls.h"
#include "plan/common/rollout.h"
#include "plan/loadbalancer/haproxy/config.h"
#include "plan/loadbalancer/load_balancer.h"

namespace plan {
namespace {

using namespace std::chrono_literals;

constexpr const char* kPoll = "loadBalancer/circuit";
constexpr std::string_view kMetric = "scalableapp_circuit_state ";
// Longer than a node or a network has a bad moment.
constexpr auto kSilentAfter = 30s;

}  // namespace

std::vector<PodRequest> circuitPolls(const api::ScalableApp& app, const Observed& observed) {
    if (!app.resilience.circuitBreaker) {
        return {};
    }
    return pollEach(readyPodsOf(childrenOf(observed, kBalancerTier)),
                    {.id = kPoll,
                     .port = kBalancerAdminPort,
                     .path = "/circuit",
                     .within = 1s,
                     .expects = std::string(kMetric)});
}

Circuits circuitsOf(const Observed& observed) {
    Circuits out{.silent = silentFor(kSilentAfter, observed, kPoll)};
    for (const auto& [pod, answer] : answersTo(observed, kPoll)) {
        size_t at = answer->body.find(kMetric);
        if (at == std::string::npos) {
            continue;
        }
        switch (answer->body.c_str()[at + kMetric.size()]) {
            case '0':
                ++out.closed;
                break;
            case '1':
                ++out.halfOpen;
                break;
            case '2':
                ++out.open;
                break;
            default:
                break;
        }
    }
    return out;
}

}  // namespace plan
