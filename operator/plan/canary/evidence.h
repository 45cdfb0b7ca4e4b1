// What the cluster and the load balancers show of a canary, read once for a plan.
//
// Thread safety: pure functions. The result refers to `observed`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/canary/record.h"
#include "plan/root_cause.h"

namespace plan {

struct CanaryEvidence {
    // The web tier.
    bool isNew = false;  // it runs another release than the spec asks for
    int64_t readyWebPods = 0;
    std::string rolledOutRelease;  // empty during a rollout

    // The canary's pods of the release that the spec asks for.
    const base::Json* deployment = nullptr;
    int64_t readyPods = 0;
    base::WallTime warmAt;         // when `web.warmUpSeconds` have passed for all of the ready ones
    bool onlyCurrentPods = false;  // no pod of another release can still answer
    bool nodeLost = false;
    int64_t restarts = 0;
    std::optional<Cause> cause;

    // The balancers.
    std::vector<ShareReport> reports;
    bool allReport = false;  // all that are ready, and visitors pass through them

    std::string request;  // the verb of a request that applies to the recorded step

    bool shareInForce() const;
    bool anyReachesCanary() const;
    bool allReachCanary() const;
    bool allCount(int64_t draw) const;
    // Sums over the balancers. A balancer that ends takes its counts along.
    SideCounts countsOfTest(int64_t test) const;
    SideCounts countsOfDraw(int64_t draw) const;
};

CanaryEvidence canaryEvidence(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
