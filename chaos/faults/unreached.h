// Whether a run's load has met its fault. A good verdict says little if it has not.
// Thread safety: pure functions. Precondition: the status has measurements.
#pragma once

#include <string>

#include "chaos/model/status.h"

namespace chaos::faults {

// A warning for a fault of a data tier that changed neither errors nor latency; otherwise empty.
std::string unusedTierWarning(const std::string& tier, const run::Status& status);

}  // namespace chaos::faults
