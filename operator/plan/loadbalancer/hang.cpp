#include "plan/loadbalancer/hang.h"

#include <algorithm>
#include <vector>

#include "plan/common/names.h"
#include "plan/common/proxy_usage.h"

namespace plan {
namespace {

using namespace std::chrono_literals;
using Age = std::chrono::milliseconds;

// Leaves a minute for the scrape and half of one for the rule, within three minutes.
constexpr Age kHangIsOutageAfter = 75s;
constexpr Age kLongestFailover = 40s;
// The files of one page, or long polls that follow the last answer, arrive together.
constexpr Age kSeparateVisits = 15s;

}  // namespace

std::optional<Hang> hangOf(const Observed& observed) {
    const auto usages = proxyUsageByPod(observed, kBalancerTier);
    Age lastAnswer = Age::max();
    for (const auto& [pod, usage] : usages) {
        if (usage.outcomes) {
            lastAnswer = std::min(lastAnswer, usage.outcomes->sinceAnswer);
        }
    }
    std::vector<Age> arrivals;
    Age lastEnd = Age::max();
    int64_t weight = 0;
    for (const auto& [pod, usage] : usages) {
        const auto hung = usage.outcomes ? usage.outcomes->hung : std::nullopt;
        if (!hung || hung->sinceLastArrival >= lastAnswer) {
            continue;
        }
        arrivals.push_back(hung->sinceLastArrival);
        if (hung->sinceFirstArrival < lastAnswer) {
            arrivals.push_back(hung->sinceFirstArrival);
            weight += hung->weight;
        } else {
            // Only the last one is known to have arrived after the other balancer's answer.
            weight += std::min(hung->weight, kWeightOfHungFailure);
        }
        lastEnd = std::min(lastEnd, hung->sinceLastEnd);
    }
    if (arrivals.empty()) {
        return std::nullopt;
    }
    const auto [last, first] = std::ranges::minmax(arrivals);
    const bool outlastsFailover =
        first - last > kLongestFailover ||
        (first - last >= kSeparateVisits && first - lastEnd >= kHangIsOutageAfter);
    return Hang{.lasted = first,
                .isOutage = weight >= 2 * kWeightOfHungFailure && outlastsFailover &&
                            first >= kHangIsOutageAfter};
}

}  // namespace plan
