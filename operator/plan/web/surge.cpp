#include "plan/web/surge.h"

#include <algorithm>
#include <chrono>
#include <cmath>

#include "api/pod.h"
#include "plan/common/children.h"
#include "plan/common/rollout.h"
#include "plan/pod/web_pods.h"
#include "plan/release/candidate.h"

namespace plan {
namespace {

constexpr double kSurgeFactor = 1.5;
constexpr double kSurgeUtilization = 0.7;
// The delay from a pod's readiness timestamp, which is rounded down, until the balancers' totals
// include its responses.
constexpr std::chrono::seconds kUntilPodCounts{2};

// Returns how many pods served during the measurement. A pod that served part of the time counts in
// part.
double podsThatServed(const Observed& observed) {
    double out = 0;
    for (const char* tier : {kWebTier, kCanaryTier}) {
        for (const auto* pod : readyPodsOf(childrenOf(observed, tier))) {
            const std::chrono::duration<double> age =
                observed.now - api::readinessChangedAt(*pod).value_or(base::WallTime());
            out += std::clamp((age - kUntilPodCounts) / RequestRates::kOver, 0.0, 1.0);
        }
    }
    return out;
}

// Returns whether full bulkheads reject requests. Only then do the requests in flight understate
// the demand, and the responses show the pods' capacity.
bool bulkheadsRejectTheExcess(const api::ScalableApp& app, const RequestRates& rates, double pods) {
    constexpr double kNearlyFull = 0.9;
    constexpr double kLongestTurnoverSeconds = 3;
    const auto& bulkhead = app.resilience.bulkhead;
    if (!bulkhead) {
        return false;
    }
    const double atPods = pods * static_cast<double>(bulkhead->maxConcurrentRequests);
    // A real excess must show up as waiting requests. Quick errors from the pods are not served
    // either, but never wait.
    const double waitSeconds =
        std::min(1.0, static_cast<double>(bulkhead->maxWaitMilliseconds.value_or(1000)) / 1000);
    const double waiting = std::min(static_cast<double>(bulkhead->maxPendingRequests),
                                    (rates.arriving - rates.served) * waitSeconds);
    // The pods must turn their requests over quickly, or the responses still belong to requests
    // from before the surge.
    return rates.pending >= kNearlyFull * atPods + waiting / 2 &&
           atPods <= kLongestTurnoverSeconds * rates.served;
}

}  // namespace

bool looksLikeSurge(const RequestRates& rates) {
    // The margin for chance: three standard deviations of random arrivals, and a little more for
    // very few visitors.
    const double chance = 3 * std::sqrt(rates.arrivingBefore) + 3;
    const bool hasRisen = rates.leastArriving > kSurgeFactor * rates.arrivingBefore + chance;
    // If the pods serve less than before, a server behind them is slow, and the rise is only
    // visitors' retries.
    const bool serveAsBefore = rates.served > 0 && rates.served >= 0.8 * rates.servedBefore;
    return hasRisen && serveAsBefore && rates.arriving > kSurgeFactor * rates.served;
}

std::optional<Surge> surgeOf(const api::ScalableApp& app, const Observed& observed,
                             const RequestRates& rates) {
    if (!looksLikeSurge(rates)) {
        return std::nullopt;
    }
    const double pods = podsThatServed(observed);
    const auto target = app.web.autoscaling.value().targetConcurrentRequests.value();
    // There is no surge while the pods are below their target, as even idle pods finish long
    // requests late.
    if (pods < 1 || rates.pending < pods * static_cast<double>(target)) {
        return std::nullopt;
    }
    // The best rate of this surge is used, because newly added pods are still cold and must not
    // cause a further rise.
    const int64_t best =
        std::max({static_cast<int64_t>(std::lround(60 * rates.served / pods)), int64_t{1},
                  app.status.web->scaling->surge->podRequestsPerMinute});
    double needed = 60 * rates.arriving / (kSurgeUtilization * static_cast<double>(best));
    if (!bulkheadsRejectTheExcess(app, rates, pods)) {
        needed = std::min(needed, rates.pending / static_cast<double>(target));
    }
    return Surge{.pods = static_cast<int64_t>(std::ceil(needed)), .podRequestsPerMinute = best};
}

}  // namespace plan
