// The share of visitors that the canary tier announces to the load balancers, and the counts that
// they report back.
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
    int64_t test = 0;  // the test's id; a new id reassigns the visitors and resets the counts
    int64_t percent = 0;
    int64_t slowMilliseconds = 0;
    base::WallTime slowFrom = {};  // slow responses count from this time on
    base::WallTime expiry = {};    // the share drops to 0 at this time unless it is renewed
    // the draw's id, or 0 for `test`; a new id reassigns visitors but keeps counts
    int64_t draw = 0;
};

// Returns the value of kShareAnnotation.
std::string shareText(const CanaryShare& share);

// Annotates the load balancer pods with the share. Without a share, all visitors get the old
// release.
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
    int64_t draw = 0;  // the id of the draw that `ofDraw` belongs to
    SideCounts ofDraw = {};
};

// Parses a report. Returns nothing unless the response is from a balancer with the canary's rules.
std::optional<ShareReport> shareReportIn(const PodAnswer& answer);

// Returns whether a terminating load balancer still sends visitors to the canary. Such a balancer
// gets no updates and is not polled, but serves until its drain ends.
bool terminatingBalancerHasShare(const Observed& observed);

std::vector<PodRequest> sharePolls(const Observed& observed);
std::vector<ShareReport> shareReports(const Observed& observed);

}  // namespace plan
