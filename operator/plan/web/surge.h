// A surge: visitors arrive much faster than before, and the web pods do not keep up. The requests in
// flight then understate the need, because a bulkhead caps them and their mean lags.
//
//   if (const auto surge = plan::surgeOf(app, observed, rates)) { floor = surge->pods; }
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

struct Surge {
    int64_t pods = 0;                  // at most enough to serve it at 70 % of their best rate
    int64_t podRequestsPerMinute = 0;  // that rate
};

// The conditions that need no knowledge of the pods.
bool looksLikeSurge(const RequestRates& rates);

// The application must scale by requests.
std::optional<Surge> surgeOf(const api::ScalableApp& app, const Observed& observed,
                             const RequestRates& rates);

}  // namespace plan
