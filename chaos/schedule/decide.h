// Decides what a ChaosSchedule must do now. decide() is pure, and has the semantics of a CronJob.
//
// Each scheduled time that passes without a run is counted once, under its reason. Intended skips
// (suspension, quiet hours, the cooldown) are distinguished from failures.
//
// Only times after the last change of the timing count. Of several missed times, only the latest
// starts a run, and only within startingDeadlineSeconds. lastScheduleTime never goes back, so a
// clock that does cannot start a run twice. With the policy Forbid, a time stays due while another
// run is active. Replace aborts that run, and the new run waits until the old one is cleaned up.
//
// Quiet hours and the cooldown skip a time permanently. The cooldown requires that no run of this
// schedule ended within it, and that the application has been Ready for as long. With a cooldown, a
// Failed run stops the schedule until it is acknowledged.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/chaos_schedule.h"
#include "base/cron.h"
#include "chaos/model/timetable.h"

namespace chaos::schedule {

// The reasons why a scheduled time passes without a run.
inline constexpr const char* kSuspended = "Suspended";
inline constexpr const char* kQuietHours = "QuietHours";
inline constexpr const char* kCoolDown = "CoolDown";
inline constexpr const char* kTooLate = "TooLate";      // the starting deadline had passed
inline constexpr const char* kOvertaken = "Overtaken";  // a later time was due before this one ran
inline constexpr const char* kStopped = "Stopped";
// The reasons why a due run waits.
inline constexpr const char* kRunActive = "RunActive";
inline constexpr const char* kAppBusy = "AppBusy";
inline constexpr std::array kMissReasons{kSuspended, kQuietHours, kCoolDown, kTooLate, kOvertaken};

struct ScheduleEvent {
    bool warning = false;
    std::string reason;  // the event's or condition's reason, in CamelCase
    std::string text;
};

struct Decision {
    std::optional<base::WallTime> start;  // the scheduled time to start a run for
    std::optional<base::WallTime> lastScheduleTime;
    std::vector<Child> abort;
    std::vector<Child> prune;
    std::vector<ScheduleEvent> told;
    std::map<std::string, int64_t> missed;  // times that passed without a run, by reason
    std::string waiting;                    // why a due run does not start yet
    std::optional<base::WallTime> wakeAt;
    std::string waitingReason = {};
    // True if a time was skipped unintentionally, for example because the application was
    // unhealthy.
    bool skippedUnwillingly = false;
};

Decision decide(const api::ChaosScheduleSpec& spec, const base::Cron& cron,
                const base::TimeZone& zone, const Seen& seen);

// Returns the Failed run that has stopped the schedule, or null if there is none.
const Child* stoppedBy(const api::ChaosScheduleSpec& spec, const Seen& seen);

// Returns why the schedule now forbids the fault of its existing run for `due`. It repeats the
// schedule's own checks in decide(), except the starting deadline.
std::optional<ScheduleEvent> whyForbidden(const api::ChaosScheduleSpec& spec,
                                          const base::TimeZone& zone, const Seen& seen,
                                          base::WallTime due);

// Returns the deterministic name of a scheduled run: <schedule>-<minutes since 1970>.
std::string runName(const std::string& schedule, base::WallTime scheduledAt);

// Returns the quiet hours that cover `time`, or null if none do.
const api::QuietHours* quietAt(const std::vector<api::QuietHours>& all, base::WallTime time,
                               const base::TimeZone& zone);

}  // namespace chaos::schedule
