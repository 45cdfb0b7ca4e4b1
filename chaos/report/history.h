// Computes the statistics of a ChaosSchedule's runs, and compares them with a baseline: the runs
// that ended by the time that the user has put in the annotation scalableapp.dev/accept.
//
// A schedule keeps a limited number of passed (Resilient) runs, and separately of other runs. A
// pass rate over all kept runs would thus be biased, so only the period with no deleted run counts.
#pragma once

#include <vector>

#include "chaos/model/schedule_status.h"
#include "chaos/report/statistics.h"

namespace chaos::report {

// Returns the finished `runs` of the latest period from which no run can have been deleted. The
// schedule keeps `resilient` passed runs and `others` other runs. `runs` may be unsorted.
std::vector<RunResult> complete(const std::vector<RunResult>& runs, int64_t resilient,
                                int64_t others);

// Sets `statistics`, `accepted` and `regression` in a schedule's status, from the API objects
// `schedule` and `runs`. Runs from before an edit of the experiment do not count. On entry,
// `status.accepted` is the stored baseline.
void addHistory(const base::Json& schedule, const std::vector<base::Json>& runs,
                ScheduleStatus& status);

}  // namespace chaos::report
