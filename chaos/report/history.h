// Computes the statistics, the accepted baseline and the regression of a ChaosSchedule's retained
// runs.
//
// Resilient runs and other runs have separate history limits, so ratios over all remaining runs
// would be biased. Only runs that ended after the last possibly deleted run count. The annotation
// scalableapp.dev/accept names a time: runs up to it are the baseline for later ones.
#pragma once

#include <vector>

#include "chaos/model/schedule_status.h"
#include "chaos/report/statistics.h"

namespace chaos::report {

// Returns the finished `runs` from the period in which no run has been deleted, given the history
// limits `resilient` and `others`. `runs` may be in any order.
std::vector<RunResult> complete(const std::vector<RunResult>& runs, int64_t resilient,
                                int64_t others);

// Sets `statistics`, `accepted` and `regression` in a schedule's status, from the API objects
// `schedule` and `runs`. Runs from before an edit of the experiment do not count. On entry,
// `status.accepted` is the stored baseline.
void addHistory(const base::Json& schedule, const std::vector<base::Json>& runs,
                ScheduleStatus& status);

}  // namespace chaos::report
