// A ChaosSchedule and its runs, from the API server's objects to the values that decide.h takes.
//
//   auto timetable = schedule::timetableOf(object);     // error: a reason and a message
//   auto seen = schedule::seenOf(object, *timetable, runs, now);
//
// The schedule's reconciler and each of its runs read it in the same way.
// Thread safety: pure, except that the time zone comes from the system's database.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "chaos/model/restore.h"
#include "chaos/schedule/decide.h"

namespace chaos::schedule {

base::Result<Timetable, Told> timetableOf(const base::Json& schedule, base::WallTime now);

Restore restoreOfSchedule(const base::Json& schedule);

// A digest of all that decides when runs start.
std::string timingHashOf(const api::ChaosScheduleSpec& spec);

// Without what is known of the application. `runs`: those that the schedule owns.
Seen seenOf(const base::Json& schedule, const Timetable& timetable,
            const std::vector<base::Json>& runs, base::WallTime now);

std::optional<base::WallTime> timeIn(const base::Json& object, const char* pointer);

}  // namespace chaos::schedule
