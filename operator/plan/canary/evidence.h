// What the operator sees of a canary in the cluster and in the load balancers' reports. It is
// collected once per reconcile, and its pointers point into `observed`.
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
    // These three fields describe the web tier.
    bool isNew = false;  // whether the spec has another release than the web tier runs
    int64_t readyWebPods = 0;
    std::string rolledOutRelease;  // the release id of all web pods; empty during a rollout

    // The fields from here to `cause` describe the canary pods of the spec's release.
    const base::Json* deployment = nullptr;
    int64_t readyPods = 0;
    base::WallTime warmAt;         // when `web.warmUpSeconds` have passed for all ready pods
    bool onlyCurrentPods = false;  // true if no pod of another release can still respond
    bool nodeLost = false;
    int64_t restarts = 0;
    std::optional<Cause> cause;

    std::vector<ShareReport> reports;
    // Whether visitors go through the load balancers, and all ready ones have reported.
    bool allReport = false;

    // The user's request ("promote", "abort" or "retry"), if it applies to the test's current step.
    std::string request;

    bool shareInForce() const;
    bool anyReachesCanary() const;
    bool allReachCanary() const;
    bool allCount(int64_t draw) const;
    // These sum the counts of all running load balancers for one canary test, or for one draw (a
    // random assignment of visitors to the old and the new release).
    SideCounts countsOfTest(int64_t test) const;
    SideCounts countsOfDraw(int64_t draw) const;
};

CanaryEvidence canaryEvidence(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
