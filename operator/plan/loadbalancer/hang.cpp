#include "plan/loadbalancer/hang.h"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "plan/common/names.h"
#include "plan/common/proxy_usage.h"

namespace plan {
namespace {

using namespace std::chrono_literals;
using Age = std::chrono::milliseconds;

// How long a hang must last to be an outage. For an alert within three minutes, this leaves 60 s
// for the Prometheus scrape and 30 s for the alert rule.
constexpr Age kHangIsOutageAfter = 75s;
constexpr Age kLongestFailover = 40s;
// The least time between requests that count as separate visits. The files of one page, or long
// polls that follow the last response, arrive closer together.
constexpr Age kSeparateVisits = 15s;

// The number of hung home page checks for an outage. They are 20 s apart, so three outlast a
// failover.
constexpr int64_t kFewestHomeChecks = 3;
constexpr Age kHomeCheckHungAfter = 10s;
constexpr Age kHomeCheckKept = 60s;

using Usages = std::map<std::string, ProxyUsage>;

Age youngest(const Usages& usages, Age RequestOutcomes::*age) {
    Age out = Age::max();
    for (const auto& [pod, usage] : usages) {
        if (usage.outcomes) {
            out = std::min(out, (*usage.outcomes).*age);
        }
    }
    return out;
}

std::optional<Hang> hangOfHomePage(const Usages& usages) {
    const Age lastAnswer = std::min(youngest(usages, &RequestOutcomes::sinceAnswer),
                                    youngest(usages, &RequestOutcomes::sinceHomeServed));
    std::optional<Hang> out;
    for (const auto& [pod, usage] : usages) {
        const auto home = usage.outcomes ? usage.outcomes->hungHome : std::nullopt;
        if (!home || home->sinceLastCheck >= kHomeCheckKept) {
            continue;
        }
        const Age lasted = std::min(home->sinceVisitor, lastAnswer);
        const int64_t hung = home->checks - (home->sinceLastCheck < kHomeCheckHungAfter ? 1 : 0);
        if (!out || !out->isOutage) {
            out = Hang{.lasted = lasted,
                       .isOutage = hung >= kFewestHomeChecks && lasted >= kHangIsOutageAfter};
        }
    }
    return out;
}

std::optional<Hang> hangOfEndedRequests(const Usages& usages) {
    const Age lastAnswer = youngest(usages, &RequestOutcomes::sinceAnswer);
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
            // Only the last request is known to have arrived after another balancer's response.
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
    // One more failure is required if the home page works, because a visitor may just have
    // cancelled an export and tried again.
    const int64_t failures = youngest(usages, &RequestOutcomes::sinceHomeServed) < first ? 3 : 2;
    return Hang{.lasted = first,
                .isOutage = weight >= failures * kWeightOfHungFailure && outlastsFailover &&
                            first >= kHangIsOutageAfter};
}

}  // namespace

std::optional<Hang> hangOf(const Observed& observed) {
    const auto usages = proxyUsageByPod(observed, kBalancerTier);
    const auto ofRequests = hangOfEndedRequests(usages);
    const auto ofHome = hangOfHomePage(usages);
    return ofRequests && (ofRequests->isOutage || !ofHome) ? ofRequests : ofHome;
}

}  // namespace plan
