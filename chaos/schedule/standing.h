// The status of a ChaosSchedule: whether it starts runs, and what its runs have shown.
//
//   auto status = schedule::statusOf({object, timetable, seen, decision, runs, notifies});
//   if (auto problem = schedule::problemOf(object)) { warn }
//
// Each finished run is counted once, in the write that moves `lastRunTime` past it. The status thus
// keeps its result when the run is deleted.
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "chaos/schedule/objects.h"

namespace chaos::schedule {

struct Reconciled {
    const base::Json& schedule;
    const Timetable& timetable;
    const Seen& seen;
    const Decision& decision;
    const std::vector<base::Json>& runs;
    bool notifies = false;  // a webhook is configured
};

base::Json statusOf(const Reconciled& now);
// Of a schedule whose timetable cannot be read.
base::Json statusOfInvalid(const base::Json& schedule, const Told& problem, base::WallTime now);

// Lets a schedule continue that this run has stopped, and keeps the run.
std::string acknowledgeCommand(const std::string& namespace_, const std::string& runName);

// From the status: that the schedule has stopped, that its last run failed, or that it proves
// nothing. A suspension is deliberate, so it is no problem.
std::optional<Told> problemOf(const base::Json& schedule);

}  // namespace chaos::schedule
