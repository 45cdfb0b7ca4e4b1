// The `status` of a ChaosSchedule. schedule_status.cpp describes each field.
#pragma once

#include "chaos/model/restore.h"
#include "chaos/model/statistics.h"
#include "chaos/model/status.h"

namespace chaos {

// A message for the webhook about one finished run.
struct Notification {
    std::string run = {};
    std::string app = {};
    chaos::run::Verdict verdict = chaos::run::Verdict::Inconclusive;
    std::string reason = {};
    std::string message = {};
    std::optional<base::WallTime> completedAt = {};
    bool stopped = false;
    std::vector<chaos::run::Finding> findings = {};
    std::vector<std::string> newFindings = {};
    std::vector<std::string> caveats = {};
    std::string harm = {};
    void declare(api::StatusFields& f);
};
inline constexpr size_t kMaxPendingNotifications = 20;

// Returns a JSON patch that removes the oldest pending notification, provided it equals `sent`.
base::Json patchThatRemoves(const Notification& sent);

struct ScheduleStatus {
    std::optional<base::WallTime> lastScheduleTime = {};
    std::optional<base::WallTime> nextScheduleTime = {};
    std::string timingHash = {};
    std::optional<base::WallTime> timingChangedAt = {};
    api::Part<Restore> restored = {};
    // The names of the unfinished runs. Absent until the schedule is valid.
    std::optional<std::vector<std::string>> active = {};
    std::string lastRun = {};
    std::optional<run::Verdict> lastVerdict = {};
    std::optional<base::WallTime> lastRunTime = {};
    std::optional<int64_t> inconclusiveTimes = {};
    std::vector<run::Finding> findings = {};
    std::vector<std::string> caveats = {};
    std::vector<Notification> pendingNotifications = {};
    api::Part<Statistics> statistics = {};
    api::Part<ScheduleBaseline> accepted = {};
    api::Part<Regression> regression = {};
    api::Conditions conditions = {};
    void declare(api::StatusFields& f);
};

}  // namespace chaos
