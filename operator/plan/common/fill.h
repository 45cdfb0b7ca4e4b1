// Early warnings of stores that fill. A warning begins at a threshold and ends ten points below it,
// so that a level which hovers there does not rewrite the status.
//
//   plan::warnOfFill(app, {{.warning = {"CacheAlmostFull", text}, .percent = 83}}, state.warnings);
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/common/memory_limit.h"
#include "plan/tier.h"

namespace plan {

struct Fill {
    // The message identifies the warning in the last status, so it must have no measured number.
    Warning warning;
    std::optional<int64_t> percent;  // empty: the server does not answer, and a warning stays
    int64_t warnAt = kNearlyFullPercent;
};

// Adds at most one warning, because the status has room for few. One that stands is preferred.
void warnOfFill(const api::ScalableApp& app, const std::vector<Fill>& fills,
                std::vector<Warning>& out);

// For the digest of a poll. It changes where a warning with the usual threshold begins or ends.
std::string fillDigest(std::optional<int64_t> percent);

// From 0 to 100, whatever a pod has reported. Without any room, that is 100.
int64_t percentUsed(int64_t used, int64_t room);

}  // namespace plan
