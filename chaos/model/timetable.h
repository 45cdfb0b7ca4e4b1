// A ChaosSchedule and its runs as values, which the schedule and each of its runs decide on.
// Thread safety: plain values.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/chaos_schedule.h"
#include "base/cron.h"
#include "chaos/model/status.h"

namespace chaos::schedule {

struct Timetable {
    api::ChaosScheduleSpec spec;  // `suspend` is also set by a pause and by a restore
    base::Cron cron;
    base::TimeZone zone;
};

// A run of this schedule.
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
    std::string waiting;  // as it was last told
    std::string name;     // of the schedule
    std::vector<Child> children;
    std::optional<base::WallTime> appReadySince;  // empty: it is not Ready
    std::optional<base::WallTime> timingChangedAt = {};
    bool appMissing = false;
    std::string appBusy = {};  // why no run may start; empty: one may
};

}  // namespace chaos::schedule
