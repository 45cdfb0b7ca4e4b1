// What the canary tier tells the load balancers, and what they report back.
//
//   plan::announceShare(share, observed, intents);
//   for (const auto& report : plan::shareReports(observed)) { ... }   // of plan::sharePolls()
//
// Thread safety: pure functions.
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
    int64_t test = 0;  // another number draws new lots and starts new counts
    int64_t percent = 0;
    int64_t slowMilliseconds = 0;
    base::WallTime slowFrom = {};  // slow responses count from then on
    base::WallTime expiry = {};    // without a renewal, the share is 0 from then on
    int64_t draw = 0;  // another number draws new lots, and the counts go on; 0: the same as `test`
};

// The content of the annotation.
std::string shareText(const CanaryShare& share);

// Without a share, all visitors get the old release.
void announceShare(const std::optional<CanaryShare>& share, const Observed& observed,
                   TierIntents& out);

// Visitors of one release. A visitor adds to each count at most once in a draw.
struct VisitorCounts {
    int64_t visitors = 0;
    int64_t failed = 0;
    int64_t slow = 0;
    int64_t rejected = 0;  // got a 4xx response
    int64_t waiting = 0;   // their first request has had no response
    bool operator==(const VisitorCounts&) const = default;
    VisitorCounts& operator+=(const VisitorCounts& more);
    bool isAtLeastHalf(int64_t count) const { return 2 * count >= visitors; }
};

struct SideCounts {
    VisitorCounts ofNew = {};
    VisitorCounts ofOld = {};
};

VisitorCounts visitorCountsAt(const base::Json& object, const std::string& pointer);

struct ShareReport {
    int64_t test = 0;     // that the counts belong to
    int64_t percent = 0;  // in force now
    int64_t servers = 0;  // canary pods that pass this balancer's health check
    VisitorCounts ofNew = {};
    VisitorCounts ofOld = {};
    int64_t draw = 0;  // that `ofDraw` belongs to
    SideCounts ofDraw = {};
};

// Empty: it is not the answer of a balancer with the canary's rules.
std::optional<ShareReport> shareReportIn(const PodAnswer& answer);

// A terminating balancer learns of no change and is not polled, but serves until its drain ends.
bool terminatingBalancerHasShare(const Observed& observed);

std::vector<PodRequest> sharePolls(const Observed& observed);
std::vector<ShareReport> shareReports(const Observed& observed);

}  // namespace plan
