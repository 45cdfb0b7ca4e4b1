// The parsed state of a ChaosSchedule and its runs. The schedule uses it to decide when to create a
// run, and the run to check that it may still start.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/chaos_schedule.h"
#include "base/cron.h"
#include "chaos/model/status.h"

namespace chaos::schedule {

struct Timetable {
    api::ChaosScheduleSpec spec;  // a pause annotation or a restore also sets `suspend`
    base::Cron cron;
    base::TimeZone zone;
};

// A ChaosRun that the schedule owns.
struct Child {
    std::string name;
    std::string uid;
    std::optional<base::WallTime> scheduledAt;
    std::optional<base::WallTime> completedAt;
    std::optional<run::Verdict> verdict;
    bool aborting = false;
    bool acknowledged = false;
    bool active() const { return !verdict; }
};

struct Seen {
    base::WallTime now;
    base::WallTime createdAt;
    std::optional<base::WallTime> lastScheduleTime;
    std::string waiting;  // the last reported reason why a due run waits
    std::string name;
    std::vector<Child> children;
    std::optional<base::WallTime> appReadySince;  // empty if the application is not Ready
    std::optional<base::WallTime> timingChangedAt = {};
    bool appMissing = false;
    std::string appBusy = {};  // the application's activity that delays runs; empty if none
};

}  // namespace chaos::schedule
