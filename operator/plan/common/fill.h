// Early warnings about volumes, caches and queues that fill up. A warning begins at a threshold and
// ends ten percentage points below it, so that a level near the threshold does not keep rewriting
// the status.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/common/memory_limit.h"
#include "plan/tier.h"

namespace plan {

struct Fill {
    // The reason and the key identify the warning in the previous status. The message must not
    // contain a measurement, which would cause a status write at each change.
    Warning warning;
    // Empty if the server does not answer. An existing warning then stays.
    std::optional<int64_t> percent;
    int64_t warnAt = kNearlyFullPercent;
};

// Adds at most one warning, because the status has room for few. An existing warning is preferred.
void warnOfFill(const api::ScalableApp& app, const std::vector<Fill>& fills,
                std::vector<Warning>& out);

// Returns text for a poll's digest. The text changes at the levels at which a warning with the
// default threshold begins or ends.
std::string fillDigest(std::optional<int64_t> percent);

// Returns `used` as a percentage of `room`, clamped to 0 to 100. Without any room it returns 100.
int64_t percentUsed(int64_t used, int64_t room);

}  // namespace plan
