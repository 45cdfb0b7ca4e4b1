// The warning about pods of the application that request neither CPU nor memory.
//
//   plan::warnOfMissingRequests(observed, kWebTier, "web.resources", state);
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "plan/tier.h"

namespace plan {

// Judged by the pods, because a LimitRange may give them requests that the spec lacks.
void warnOfMissingRequests(const Observed& observed, const std::string& tier,
                           const std::string& field, TierState& out);

}  // namespace plan
