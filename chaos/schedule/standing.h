// Computes the status of a ChaosSchedule: whether it starts runs, and what its runs have shown.
// Each run is recorded once: only runs that finished after `lastRunTime` are added, and that time
// then advances. The status keeps a result after its run is deleted.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "chaos/schedule/objects.h"

namespace chaos::schedule {

struct Reconciled {
    const base::Json& schedule;
    const ScheduleStatus& stored;
    const Timetable& timetable;
    const Seen& seen;
    const Decision& decision;
    const std::vector<base::Json>& runs;
    bool notifies = false;  // a webhook is configured
};

ScheduleStatus statusOf(const Reconciled& now);
// Returns the status of a schedule whose timetable is invalid.
ScheduleStatus statusOfInvalid(const base::Json& schedule, const ScheduleStatus& stored,
                               const ScheduleEvent& problem, base::WallTime now);

// Returns the kubectl command that acknowledges a failed run, so that its stopped schedule resumes.
std::string acknowledgeCommand(const std::string& namespace_, const std::string& runName);

// Returns the problem that a schedule's status shows, such as that it has stopped, its last run
// failed, or its runs keep giving no verdict. A suspension is deliberate, and is not a problem.
std::optional<ScheduleEvent> problemOf(const ScheduleStatus& status);

}  // namespace chaos::schedule
