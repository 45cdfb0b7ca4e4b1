#include "plan/loadbalancer/load_report.h"

#include <algorithm>
#include <chrono>

#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/polls.h"
#include "plan/common/rollout.h"
#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::vector<PodRequest> loadPolls(const Observed& observed) {
    return pollEach(readyPodsOf(childrenOf(observed, kBalancerTier)),
                    {.id = kLoadPoll,
                     .port = kBalancerAdminPort,
                     .path = "/load",
                     .within = std::chrono::seconds(1),
                     .expects = "\"inFlight\"",
                     .every = std::chrono::seconds(1),
                     .digest = ignoreBody});
}

std::optional<LoadReport> loadReportIn(const PodAnswer& answer) {
    const auto body = base::parseJson(answer.body);
    if (!body) {
        return std::nullopt;
    }
    const auto inFlight = base::intAt(*body, "/inFlight");
    const auto queued = base::intAt(*body, "/queued");
    if (!inFlight || !queued) {
        return std::nullopt;
    }
    constexpr int64_t kMost = 1'000'000'000;  // a cap, so that sums cannot overflow
    return LoadReport{.inFlight = std::clamp<int64_t>(*inFlight, 0, kMost),
                      .queued = std::clamp<int64_t>(*queued, 0, kMost),
                      .breakerOpen = base::intAt(*body, "/breakerOpen").value_or(0) != 0};
}

std::optional<RequestTotals> requestTotalsIn(const PodAnswer& answer) {
    const auto body = base::parseJson(answer.body);
    const auto arrived = body ? base::intAt(*body, "/arrived") : std::nullopt;
    const auto served = body ? base::intAt(*body, "/served") : std::nullopt;
    if (!arrived || !served) {
        return std::nullopt;
    }
    // HAProxy's counters have 32 bits.
    return RequestTotals{.arrived = static_cast<uint32_t>(*arrived),
                         .served = static_cast<uint32_t>(*served)};
}

}  // namespace plan
