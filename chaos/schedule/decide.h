// What a ChaosSchedule has to do now: a pure function with the semantics of a CronJob.
//
//   auto decision = schedule::decide(spec, *cron, *zone, seen);
//   if (decision.start) { create the run named schedule::runName(name, *decision.start) }
//   ... write decision.lastScheduleTime; delete decision.prune; come back at decision.wakeAt ...
//
// Every time that passes without a run is counted once, under its reason, when it is done with.
// What was asked for (a suspended schedule, quiet hours, a cool-down) is told apart from what went
// wrong.
//
// Only times after the last change of the timing count. Of several that were missed, only the most
// recent one starts a run, and only within startingDeadlineSeconds. A time that was started or
// skipped is done with: lastScheduleTime never goes back, so a clock that does cannot start anything
// twice. Forbid keeps a time due while another run is active; Replace aborts that run, and the new
// one waits until nothing of it is left.
//
// Quiet hours and the cooldown skip a time for good. The cooldown requires that no run of this
// schedule ended within it, and that the application has been Ready for as long. With a cooldown, a
// Failed run stops the schedule until it is acknowledged. Thread safety: pure.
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

// Why a time passed without a run.
inline constexpr const char* kSuspended = "Suspended";
inline constexpr const char* kQuietHours = "QuietHours";
inline constexpr const char* kCoolDown = "CoolDown";
inline constexpr const char* kTooLate = "TooLate";      // past its starting deadline
inline constexpr const char* kOvertaken = "Overtaken";  // a later one came before it was looked at
inline constexpr const char* kStopped = "Stopped";
// Why one waits.
inline constexpr const char* kRunActive = "RunActive";
inline constexpr const char* kAppBusy = "AppBusy";
inline constexpr std::array kMissReasons{kSuspended, kQuietHours, kCoolDown, kTooLate, kOvertaken};

struct Told {
    bool warning = false;
    std::string reason;  // CamelCase
    std::string text;
};

struct Decision {
    std::optional<base::WallTime> start;  // the scheduled time to start a run for
    std::optional<base::WallTime> lastScheduleTime;
    std::vector<Child> abort;
    std::vector<Child> prune;
    std::vector<Told> told;
    std::map<std::string, int64_t> missed;  // times that passed without a run, by reason
    std::string waiting;                    // why what is due does not start yet
    std::optional<base::WallTime> wakeAt;
    std::string waitingReason = {};
    // The time was skipped although the schedule asked for it, such as for an unwell application.
    bool skippedUnwillingly = false;
};

Decision decide(const api::ChaosScheduleSpec& spec, const base::Cron& cron,
                const base::TimeZone& zone, const Seen& seen);

// The Failed run that stops the schedule; null: there is none.
const Child* stoppedBy(const api::ChaosScheduleSpec& spec, const Seen& seen);

// What forbids, at this moment, the fault of the run for `due`. That run has been created, so this
// is all that `decide` asks of the schedule itself but the starting deadline.
std::optional<Told> whyForbidden(const api::ChaosScheduleSpec& spec, const base::TimeZone& zone,
                                 const Seen& seen, base::WallTime due);

// <schedule>-<minutes since 1970>: the same whoever makes it, however often.
std::string runName(const std::string& schedule, base::WallTime scheduledAt);

// The quiet hours that cover the moment; null: none.
const api::QuietHours* quietAt(const std::vector<api::QuietHours>& all, base::WallTime time,
                               const base::TimeZone& zone);

}  // namespace chaos::schedule
