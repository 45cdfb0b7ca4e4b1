// Tells the load balancers what share of the visitors to send to the canary release, and reads the
// counts that they report back.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/clock.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kShareAnnotation = "scalableapp.dev/canary-share";

struct CanaryShare {
    int64_t test = 0;  // the canary test's id; a new one reassigns visitors and resets the counts
    int64_t percent = 0;
    int64_t slowMilliseconds = 0;
    base::WallTime slowFrom = {};  // responses are counted as slow only from this time on
    base::WallTime expiry = {};    // the share drops to 0 at this time unless it is renewed
    // The ID of the current random assignment of visitors to releases, or 0 to use `test`. A new ID
    // reassigns the visitors but keeps the test's counts.
    int64_t draw = 0;
};

std::string shareText(const CanaryShare& share);

// Annotates the load balancer pods with the share. If it is nullopt, no visitor gets the canary.
void announceShare(const std::optional<CanaryShare>& share, const Observed& observed,
                   TierIntents& out);

using api::VisitorCounts;

struct SideCounts {
    VisitorCounts ofNew = {};
    VisitorCounts ofOld = {};
};

struct ShareReport {
    int64_t test = 0;     // the id of the test that the counts belong to
    int64_t percent = 0;  // the share that the balancer applies now
    int64_t servers = 0;  // canary pods that pass this balancer's health check
    VisitorCounts ofNew = {};
    VisitorCounts ofOld = {};
    int64_t draw = 0;  // the CanaryShare::draw that the counts in `ofDraw` belong to
    SideCounts ofDraw = {};
};

// Parses a balancer's report. Returns nothing if that balancer is not configured for a canary.
std::optional<ShareReport> shareReportIn(const PodAnswer& answer);

// Returns whether a terminating load balancer still sends visitors to the canary. Such a balancer
// gets no updates and is not polled, but serves until its drain ends.
bool terminatingBalancerHasShare(const Observed& observed);

std::vector<PodRequest> sharePolls(const Observed& observed);
std::vector<ShareReport> shareReports(const Observed& observed);

}  // namespace plan
