// Judges one draw of the lots that assign visitors to the releases.
//
// A visitor fails at most once in a draw, so a few steady visitors can never satisfy the sequential
// test (verdict.h). Each further draw assigns them independently, and adds evidence.
// Thread safety: pure functions.
#pragma once

#include <cstdint>

#include "plan/loadbalancer/canary_share.h"

namespace plan {

enum class DrawOutcome : uint8_t {
    NoVisitors,
    OnlyOldVisitors,
    Unanswered,    // the outcome depends on requests that are still open
    Bad,           // at least half of the new side failed, and a smaller share of the old side
    Inconclusive,  // both sides failed, or the new side got 4xx responses or often failed before
    Good,
};

// `test`: the counts of all draws so far, including this one.
DrawOutcome judgeDraw(const SideCounts& draw, const SideCounts& test, int64_t percent);

SideCounts withWaitingAsFailed(SideCounts counts);

}  // namespace plan
