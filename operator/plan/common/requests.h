// The warning about pods of the application that request neither CPU nor memory.
#pragma once

#include <string>

#include "plan/tier.h"

namespace plan {

// Warns if pods of the tier request neither CPU nor memory. The running pods are checked instead of
// the spec, because a LimitRange may have given them requests.
void warnOfMissingRequests(const Observed& observed, const std::string& tier,
                           const std::string& field, TierState& out);

}  // namespace plan
