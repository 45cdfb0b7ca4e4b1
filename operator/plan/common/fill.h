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
    // The warning to add. Its reason and key identify it in the previous status. Its message must
    // not contain a measurement, which would cause a status write at each change.
    Warning warning;
    // How full the resource is. Empty if the server did not answer; an existing warning then stays.
    std::optional<int64_t> percent;
    int64_t warnAt = kNearlyFullPercent;
};

// Adds at most one of the warnings in `fills`, because the status has room for few warnings. A
// warning that the status already has is preferred.
void warnOfFill(const api::ScalableApp& app, const std::vector<Fill>& fills,
                std::vector<Warning>& out);

// Returns a text that changes only when `percent` crosses a level at which a warning with the
// default `warnAt` begins or ends. Polling a pod causes a reconcile only if this text changes.
std::string fillDigest(std::optional<int64_t> percent);

// Returns `used` as a percentage of `room`, clamped to 0 to 100. Returns 100 if `room` is 0.
int64_t percentUsed(int64_t used, int64_t room);

}  // namespace plan
