#include "plan/loadbalancer/versions.h"

#include <string_view>

#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/polls.h"
#include "plan/common/rollout.h"
#include "plan/common/tested_series.h"
#include "plan/loadbalancer/haproxy/config.h"

namespace plan {
namespace {

constexpr const char* kBalancerVersionPoll = "loadBalancer/version";

std::string buildVersionIn(const PodAnswer& answer) {
    constexpr std::string_view kSeries = "haproxy_process_build_info{version=\"";
    const size_t at = answer.body.find(kSeries);
    if (at == std::string::npos) {
        return "";
    }
    const size_t start = at + kSeries.size();
    return answer.body.substr(start, answer.body.find('"', start) - start);
}

}  // namespace

std::vector<PodRequest> balancerVersionPolls(const Observed& observed) {
    return pollEach(readyPodsOf(childrenOf(observed, kBalancerTier)),
                    {.id = kBalancerVersionPoll,
                     .port = kBalancerAdminPort,
                     .path = "/metrics?scope=global",
                     .within = std::chrono::seconds(1),
                     .every = std::chrono::minutes(1),
                     .digest = buildVersionIn,
                     .reusable = true});
}

void reportBalancerVersions(const Observed& observed, TierState& out) {
    const auto answers = answersTo(observed, kBalancerVersionPoll);
    for (const auto* pod : readyPodsOf(childrenOf(observed, kBalancerTier))) {
        const auto answer = answers.find(base::textAt(*pod, "/metadata/name"));
        const auto version = proxyVersion(
            *pod, "haproxy", answer == answers.end() ? "" : buildVersionIn(*answer->second));
        if (auto warning =
                untestedSeriesWarning(kBalancerTier, "HAProxy", version, kHaproxySeries)) {
            out.warnings.push_back(std::move(*warning));
            return;
        }
    }
}

}  // namespace plan
