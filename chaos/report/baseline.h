// Compares recent runs with a baseline: the statistics of earlier runs of the same experiment.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "chaos/model/statistics.h"

namespace chaos::report {

// Returns a hash of an experiment's spec that ignores bookkeeping fields, such as the number of
// runs. The spec of each of its ChaosRuns therefore has the same hash.
std::string experimentHash(const base::Json& spec);

// Returns `status.regression`, which compares `now` with the baseline `accepted`. `isComparable` is
// false if the experiment was edited after the baseline was taken.
Regression regressionOf(const Statistics& accepted, const Statistics& now, bool isComparable);

}  // namespace chaos::report
