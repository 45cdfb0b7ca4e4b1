// Compares a run's prediction with its measurements, item by item. A wrong prediction does not fail
// the run. It shows that the application is not fully understood.
#pragma once

#include <vector>

#include "chaos/model/status.h"

namespace chaos::run {

// The text that replaces a prediction which could not be made. No observation matches it.
inline constexpr const char* kNotKnown = "not known";

// Returns the comparisons. `affectsReadiness` says that the fault makes its targets unready.
std::vector<Comparison> compare(const Status& status, bool affectsReadiness = true);

}  // namespace chaos::run
