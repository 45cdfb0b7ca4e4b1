#include "plan/web/schedules.h"

#include <algorithm>

#include "base/cron.h"
#include "base/text.h"
#include "plan/common/requeue.h"

namespace plan {
namespace {

// Applies a schedule to `out`. Returns an error that begins with the invalid field's name, or an
// empty string.
std::string addSchedule(const api::ScalingSchedule& schedule,
                        const std::optional<base::TimeZone>& zone, base::WallTime now,
                        ScheduledMinimum& out) {
    if (!zone) {
        return "timeZone` \"" + base::oneLine(schedule.timeZone) +
               "\" is not a known time zone: use an IANA name such as Europe/Berlin";
    }
    const auto cron = base::Cron::parse(schedule.start);
    const auto next = cron ? cron->next(now, *zone) : std::nullopt;
    if (!next) {
        return "start` \"" + base::oneLine(schedule.start) + "\": " +
               (cron ? "no such day exists: correct the day or the month" : cron.error().message);
    }
    sooner(out.requeueAfter, untilAfter(*next, now));
    const std::chrono::minutes length(schedule.minutes);
    if (const auto began = cron->latest(now - length, now, *zone)) {
        out.replicas = std::max(out.replicas, schedule.minReplicas);
        sooner(out.requeueAfter, untilAfter(*began + length, now));
    }
    return "";
}

}  // namespace

std::set<std::string> timeZonesOf(const api::ScalableApp& app) {
    std::set<std::string> out;
    if (app.web.autoscaling) {
        for (const auto& schedule : app.web.autoscaling->schedules) {
            out.insert(schedule.timeZone);
        }
    }
    return out;
}

ScheduledMinimum scheduledMinimum(const api::ScalableApp& app, const Observed& observed) {
    const auto& schedules = app.web.autoscaling->schedules;
    ScheduledMinimum out;
    for (size_t i = 0; i < schedules.size(); ++i) {
        const auto zone = observed.timeZones.find(schedules[i].timeZone);
        // The zone is missing when this code runs in the kubectl plugin, which loads no time zones.
        // Use the minimum that the operator stored in the status.
        if (zone == observed.timeZones.end()) {
            return {.replicas = app.status.web->scaling->scheduleMinReplicas.value_or(0)};
        }
        const auto wrong = addSchedule(schedules[i], zone->second, observed.now, out);
        if (!wrong.empty() && !out.problem) {
            out.problem =
                Cause{.reason = kInvalidSchedule,
                      .detail = "`web.autoscaling.schedules[" + std::to_string(i) + "]." + wrong,
                      .needsHelp = true};
        }
    }
    return out;
}

}  // namespace plan
