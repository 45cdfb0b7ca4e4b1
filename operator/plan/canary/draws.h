// Judges one draw, which is a random assignment of visitors to the old and the new release.
//
// A visitor counts as failed at most once in a draw, so a few regular visitors can never satisfy
// the sequential test (verdict.h). Each further draw assigns them independently, and adds evidence.
#pragma once

#include <cstdint>

#include "plan/loadbalancer/canary_share.h"

namespace plan {

enum class DrawOutcome : uint8_t {
    NoVisitors,
    OnlyOldVisitors,
    Unanswered,  // the outcome depends on requests that are still open
    Bad,  // at least half of the new release's visitors failed, and a smaller share of the others
    Inconclusive,  // both releases failed, or the new one sent 4xx responses or often failed before
    Good,
};

// Returns the outcome of `draw`. `test` has the counts of all draws so far, including this one.
DrawOutcome judgeDraw(const SideCounts& draw, const SideCounts& test, int64_t percent);

SideCounts withWaitingAsFailed(SideCounts counts);

}  // namespace plan
