// Converts the API objects of a ChaosSchedule and its runs into the inputs of decide.h. The
// reconcilers of both schedules and runs use this. Time zones come from the system's tz database.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "chaos/model/schedule_status.h"
#include "chaos/schedule/decide.h"

namespace chaos::schedule {

base::Result<Timetable, ScheduleEvent> timetableOf(const base::Json& schedule,
                                                   const ScheduleStatus& stored,
                                                   base::WallTime now);

// The condition that says whether a schedule starts its runs.
inline constexpr const char* kScheduledCondition = "Scheduled";

api::Part<Restore> restoreOfSchedule(const base::Json& schedule, const ScheduleStatus& stored);

// Returns a digest of all the fields that decide when runs start.
std::string timingHashOf(const api::ChaosScheduleSpec& spec);

// Returns the state of a schedule and of its `runs`. The result's fields about the application stay
// unset.
Seen seenOf(const base::Json& schedule, const ScheduleStatus& stored, const Timetable& timetable,
            const std::vector<base::Json>& runs, base::WallTime now);

std::optional<base::WallTime> timeIn(const base::Json& object, const char* pointer);

}  // namespace chaos::schedule
