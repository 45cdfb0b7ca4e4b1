// Compares runs with a baseline, which is valid only for the experiment that it was measured with.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "chaos/model/statistics.h"

namespace chaos::report {

// Returns a digest of what an experiment tests, ignoring how often. Its runs have the same digest.
std::string experimentHash(const base::Json& spec);

// Returns `status.regression`. `isComparable` says that the baseline is from the current
// experiment.
Regression regressionOf(const Statistics& accepted, const Statistics& now, bool isComparable);

}  // namespace chaos::report
