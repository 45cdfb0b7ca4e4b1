#include "chaos/schedule/objects.h"

#include "api/object.h"
#include "base/digest.h"
#include "chaos/model/kinds.h"
#include "chaos/model/paused.h"
#include "runtime/time_zones.h"

namespace chaos::schedule {
namespace {

Child childOf(const base::Json& object) {
    const auto status = run::parseStatus(object.value("status", base::Json::object()));
    const auto* annotations = base::at(object, "/metadata/annotations");
    const auto has = [&](const char* key) {
        return annotations != nullptr && annotations->contains(key);
    };
    return {.name = base::textAt(object, "/metadata/name"),
            .uid = base::textAt(object, "/metadata/uid"),
            .scheduledAt = timeIn(object, "/spec/scheduledAt"),
            .completedAt = status.completedAt,
            .verdict = status.verdict,
            .aborting = has(kAbortAnnotation),
            .acknowledged = has(kAcknowledgedAnnotation)};
}

bool hasNewTiming(const base::Json& schedule, const api::ChaosScheduleSpec& spec) {
    const auto* condition = api::conditionOf(schedule, "Scheduled");
    const auto observed =
        condition == nullptr ? 1 : base::intAt(*condition, "/observedGeneration").value_or(1);
    const auto edits = base::intAt(schedule, "/metadata/generation").value_or(1) - observed;
    const auto recorded = base::stringAt(schedule, "/status/timingHash");
    if (!recorded) {
        return edits > 0;
    }
    // Two unobserved edits count as a change, because they may have suspended and resumed the
    // schedule.
    return *recorded != timingHashOf(spec) || edits > 1;
}

}  // namespace

std::optional<base::WallTime> timeIn(const base::Json& object, const char* pointer) {
    base::WallTime out;
    return base::parseTime(base::viewAt(object, pointer), out) ? std::optional(out) : std::nullopt;
}

base::Result<Timetable, Told> timetableOf(const base::Json& schedule, base::WallTime now) {
    const auto invalid = [](const char* reason, const std::string& message) {
        return base::failWith(Told{true, reason, message});
    };
    auto spec = api::parseChaosSchedule(schedule);
    if (!spec) {
        return invalid("InvalidSchedule", spec.error().message);
    }
    const auto cron = base::Cron::parse(spec->schedule);
    if (!cron) {
        return invalid("InvalidSchedule", "spec.schedule: " + cron.error().message);
    }
    const auto zone = runtime::findTimeZone(spec->timeZone);
    if (!zone) {
        return invalid("UnknownTimeZone",
                       "spec.timeZone \"" + spec->timeZone +
                           "\": no such time zone here: use an IANA name as Europe/Berlin, or "
                           "leave it out for UTC");
    }
    if (!cron->next(now, *zone)) {
        return invalid("NeverFires", "spec.schedule \"" + spec->schedule +
                                         "\" means no time that will ever come");
    }
    spec->suspend = spec->suspend || isPaused(schedule) || restoreOfSchedule(schedule).holds;
    return Timetable{std::move(*spec), *cron, *zone};
}

Restore restoreOfSchedule(const base::Json& schedule) {
    return restoreOf(schedule, base::at(schedule, "/status/timingHash") != nullptr);
}

std::string timingHashOf(const api::ChaosScheduleSpec& spec) {
    auto parts = base::Json::array(
        {spec.schedule, spec.timeZone, spec.startingDeadlineSeconds, spec.suspend});
    for (const auto& quiet : spec.quietHours) {
        parts.push_back(base::Json::array(
            {quiet.days, quiet.fromMinute, quiet.toMinute, quiet.fromDate, quiet.toDate}));
    }
    return base::shortDigest(base::dumpJson(parts));
}

Seen seenOf(const base::Json& schedule, const Timetable& timetable,
            const std::vector<base::Json>& runs, base::WallTime now) {
    Seen seen;
    seen.now = std::chrono::floor<std::chrono::microseconds>(now);
    seen.name = base::textAt(schedule, "/metadata/name");
    seen.createdAt = timeIn(schedule, "/metadata/creationTimestamp").value_or(now);
    seen.lastScheduleTime = timeIn(schedule, "/status/lastScheduleTime");
    seen.timingChangedAt = hasNewTiming(schedule, timetable.spec)
                               ? seen.now
                               : timeIn(schedule, "/status/timingChangedAt");
    if (const auto* condition = api::conditionOf(schedule, "Scheduled")) {
        const auto reason = base::viewAt(*condition, "/reason");
        if (reason == kRunActive || reason == kAppBusy) {
            seen.waiting = base::textAt(*condition, "/message");
        }
    }
    for (const auto& object : runs) {
        seen.children.push_back(childOf(object));
    }
    return seen;
}

}  // namespace chaos::schedule
