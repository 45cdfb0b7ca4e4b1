// Computes the statistics, the accepted baseline and the regression of a ChaosSchedule's retained
// runs.
//
// Resilient runs and other runs have separate history limits, so ratios over all remaining runs
// would be biased. Only runs that ended after the last possibly deleted run count. The annotation
// scalableapp.dev/accept names a time: runs up to it are the baseline for later ones.
#pragma once

#include <vector>

#include "base/json.h"

namespace chaos::report {

// Returns the finished `runs` from the period in which no run has been deleted, given the history
// limits `resilient` and `others`. `runs` may be in any order.
std::vector<base::Json> complete(const std::vector<base::Json>& runs, int64_t resilient,
                                 int64_t others);

// Sets `statistics`, `accepted` and `regression` in a schedule's status, from the API objects
// `schedule` and `runs`. Runs from before an edit of the experiment do not count.
void addHistory(const base::Json& schedule, const std::vector<base::Json>& runs,
                base::Json& status);

}  // namespace chaos::report
