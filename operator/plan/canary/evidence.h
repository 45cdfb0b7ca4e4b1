// The observations about a canary from the cluster and the load balancers, read once for each plan.
// The result points into `observed`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/canary/record.h"
#include "plan/loadbalancer/canary_share.h"
#include "plan/root_cause.h"

namespace plan {

struct CanaryEvidence {
    // The state of the web tier.
    bool isNew = false;  // whether the spec has another release than the web tier runs
    int64_t readyWebPods = 0;
    std::string rolledOutRelease;  // the release id of all web pods; empty during a rollout

    // The state of the canary pods of the spec's release.
    const base::Json* deployment = nullptr;
    int64_t readyPods = 0;
    base::WallTime warmAt;         // when `web.warmUpSeconds` have passed for all ready pods
    bool onlyCurrentPods = false;  // true if no pod of another release can still respond
    bool nodeLost = false;
    int64_t restarts = 0;
    std::optional<Cause> cause;

    // The reports of the load balancers.
    std::vector<ShareReport> reports;
    bool allReport = false;  // whether all ready balancers report, and visitors pass through them

    // the user's "promote", "abort" or "retry", if it applies to the current step
    std::string request;

    bool shareInForce() const;
    bool anyReachesCanary() const;
    bool allReachCanary() const;
    bool allCount(int64_t draw) const;
    // These two return the sums over all load balancers. The counts of a stopped balancer are lost.
    SideCounts countsOfTest(int64_t test) const;
    SideCounts countsOfDraw(int64_t draw) const;
};

CanaryEvidence canaryEvidence(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
