#include "cli/advice/bulkhead.h"

#include <algorithm>
#include <cmath>

#include "plan/common/names.h"
#include "plan/pod/web_pods.h"

namespace cli::advice {
namespace {

constexpr int64_t kAdvisedWaitMilliseconds = 500;
constexpr double kLeastBulkheadRate = 5;
constexpr double kOverloadedShare = 0.05;
constexpr int64_t kAssumedPodWorkers = 4;

// Returns the concurrent requests at the web pods, as the larger of two estimates. One is request
// rate times response time, which leaves out WebSockets. The other is a sampled gauge, which misses
// short requests.
double webRequestsInFlight(const load::Pods& balancers) {
    double byTime = 0;
    for (const auto* pod : balancers) {
        byTime += load::perSecond({pod}, load::kWebRequests).value_or(0) *
                  load::meanValue({pod}, load::kWebSeconds).value_or(0);
    }
    return std::max(byTime, load::meanValue(balancers, load::kWebInFlight).value_or(0));
}

int64_t advisedBulkheadSlots(const api::ScalableApp& app, double atOnePod) {
    auto slots = std::max(static_cast<int64_t>(std::ceil(2 * atOnePod)), 2 * kAssumedPodWorkers);
    if (app.web.autoscaling) {
        slots = std::max(slots, 2 * app.web.autoscaling->targetConcurrentRequests.value_or(0));
    }
    if (app.resilience.circuitBreaker) {
        slots = std::max(slots, app.resilience.circuitBreaker->halfOpenRequests);
    }
    // Rounds up, so that the slots divide evenly among the load balancers.
    const auto balancers = app.loadBalancer.replicas;
    return (slots + balancers - 1) / balancers * balancers;
}

}  // namespace

bool lacksBulkheadWait(const api::ScalableApp& app) {
    const auto& bulkhead = app.resilience.bulkhead;
    return app.hasLoadBalancerTier() &&
           (!bulkhead || (!bulkhead->maxWaitMilliseconds && bulkhead->maxPendingRequests > 0));
}

void checkBulkhead(const api::ScalableApp& app, const load::Load& load, std::vector<Check>& out) {
    const auto balancers = load.select(plan::kBalancerTier);
    const double rate = load::perSecond(balancers, load::kWebRequests).value_or(0);
    const auto pods = static_cast<double>(load.select(plan::kWebTier).size());
    if (!lacksBulkheadWait(app) || rate < kLeastBulkheadRate || pods == 0) {
        return;
    }
    const double abandoned = load::perSecond(balancers, load::kAbandoned).value_or(0);
    const bool overloaded = abandoned >= rate * kOverloadedShare;
    // During an overload, a pod's open requests are a backlog and do not show its real concurrency.
    const double atOnePod = overloaded ? 0 : webRequestsInFlight(balancers) / pods;
    Check check{.id = "Bulkhead",
                .pressure = overloaded ? 1.0 : 0.0,
                .evidence = overloaded ? "visitors abandon " + load::numberText(abandoned) +
                                             " of " + load::numberText(rate) +
                                             " requests a second at overloaded web pods"
                                       : "a web pod has " + load::numberText(atOnePod) +
                                             " requests in flight on average",
                .step = "give the bulkhead a short wait, so that an overload ends with its cause. ",
                .isPrecaution = true};
    if (!app.resilience.bulkhead) {
        check.step =
            std::string("add a bulkhead, so that an overload ends with its cause. Its size is ") +
            (overloaded ? "a guess" : "an estimate") +
            ": it should be twice the requests that a pod can work on at once. ";
        check.changes.push_back(
            {"/resilience/bulkhead/maxConcurrentRequests", advisedBulkheadSlots(app, atOnePod)});
    }
    check.step += kBulkheadPrice;
    check.changes.push_back({"/resilience/bulkhead/maxWaitMilliseconds", kAdvisedWaitMilliseconds});
    out.push_back(std::move(check));
}

}  // namespace cli::advice
