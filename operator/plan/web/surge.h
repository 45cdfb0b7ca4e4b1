// Detects a surge: visitors arrive much faster than before, and the web pods do not keep up. The
// requests in flight then understate the demand, because a bulkhead caps them and their mean lags.
#pragma once

#include <cstdint>
#include <optional>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

struct Surge {
    // the pods to run; at most enough to serve the surge at 70 % of their best rate
    int64_t pods = 0;
    int64_t podRequestsPerMinute = 0;  // the best measured rate of one pod
};

// Returns whether the request rates alone suggest a surge, without a look at the pods.
bool looksLikeSurge(const RequestRates& rates);

// Returns the current surge, if any. The application must scale by requests.
std::optional<Surge> surgeOf(const api::ScalableApp& app, const Observed& observed,
                             const RequestRates& rates);

}  // namespace plan
