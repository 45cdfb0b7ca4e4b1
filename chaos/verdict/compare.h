// Prediction against observation, line by line. A wrong prediction is a finding, not a failure: it
// says that the application is not understood.
//
//   status.comparison = run::compare(status);   // after it was measured
//
// Thread safety: pure.
#pragma once

#include <vector>

#include "chaos/model/status.h"

namespace chaos::run {

// In place of a prediction: nothing can be as predicted then.
inline constexpr const char* kNotKnown = "not known";

// `readinessTells`: the fault makes its targets unready.
std::vector<Comparison> compare(const Status& status, bool readinessTells = true);

}  // namespace chaos::run
