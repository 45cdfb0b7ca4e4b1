#include "chaos/schedule/standing.h"

#include <algorithm>
#include <string>

#include "api/condition.h"
#include "base/text.h"
#include "chaos/model/kinds.h"
#include "chaos/model/paused.h"
#include "chaos/report/findings.h"
#include "chaos/report/history.h"

namespace chaos::schedule {
namespace {

constexpr const char* kScheduledCondition = "Scheduled";
constexpr const char* kVerifiedCondition = "Verified";
constexpr const char* kPausedReason = "Paused";
// The number of consecutive inconclusive times that is a problem. A single one can be chance.
constexpr int64_t kInconclusiveTimes = 2;
constexpr size_t kMaxPendingNotifications = 20;
constexpr int kMaxQuietTimes = 2000;
// The limit on findings and caveats in a condition's message, well below the message's own limit.
constexpr size_t kMaxNotesBytes = 8192;

api::Condition conditionFor(const base::Json& schedule, const char* type, const char* status,
                            const std::string& reason, const std::string& message) {
    return {.type = type,
            .status = status,
            .reason = reason,
            .message = message,
            .observedGeneration = base::intAt(schedule, "/metadata/generation").value_or(0),
            .lastTransitionTime = ""};
}

std::string reportCommand(const base::Json& schedule, const std::string& what) {
    return "kubectl scalableapp chaos report " + what + " -n " +
           base::textAt(schedule, "/metadata/namespace");
}

api::Condition scheduledCondition(const Reconciled& now) {
    const auto& schedule = now.schedule;
    const auto halted = [&](const char* reason, const std::string& message) {
        return conditionFor(schedule, kScheduledCondition, api::kFalse, reason, message);
    };
    if (isPaused(schedule)) {
        return halted(kPausedReason, std::string("no run is started while it is annotated ") +
                                         kPauseAnnotation + ": remove the annotation to continue");
    }
    if (base::boolAt(schedule, "/spec/suspend").value_or(false)) {
        return halted(kSuspended, "spec.suspend is set");
    }
    if (restoreOfSchedule(schedule).holds) {
        return halted(kRestored, restoredMessage(schedule, "chaosschedule"));
    }
    if (const auto* failed = stoppedBy(now.timetable.spec, now.seen)) {
        return halted(
            kStopped,
            "run " + failed->name + " Failed, so no further run starts: see " +
                reportCommand(schedule, failed->name) + "; to continue: " +
                acknowledgeCommand(base::textAt(schedule, "/metadata/namespace"), failed->name));
    }
    if (now.seen.appMissing) {
        return halted("AppNotFound", "there is no ScalableApp \"" + now.timetable.spec.app +
                                         "\" in this namespace: correct spec.experiment.app");
    }
    const auto& decision = now.decision;
    return conditionFor(schedule, kScheduledCondition, api::kTrue,
                        decision.waiting.empty() ? kScheduledCondition : decision.waitingReason,
                        decision.waiting);
}

std::optional<base::WallTime> nextTimeOf(const Timetable& timetable, base::WallTime now) {
    auto time = timetable.cron.next(now, timetable.zone);
    for (int skipped = 0; time && skipped < kMaxQuietTimes; ++skipped) {
        if (quietAt(timetable.spec.quietHours, *time, timetable.zone) == nullptr) {
            return time;
        }
        time = timetable.cron.next(*time, timetable.zone);
    }
    return std::nullopt;
}

// Returns the runs that finished after `status.lastRunTime`, oldest first.
std::vector<const base::Json*> newlyFinished(const Reconciled& now) {
    const auto endOfRun = [](const base::Json* one) { return timeIn(*one, "/status/completedAt"); };
    const auto counted = timeIn(now.schedule, "/status/lastRunTime");
    std::vector<const base::Json*> out;
    for (const auto& one : now.runs) {
        if (base::at(one, "/status/verdict") != nullptr && endOfRun(&one) > counted) {
            out.push_back(&one);
        }
    }
    std::ranges::sort(out, {}, endOfRun);
    return out;
}

// Maintains the status fields that keep the results of runs after the runs are deleted.
class RunRecord {
  public:
    RunRecord(const Reconciled& now, base::Json& status, api::Conditions& conditions)
        : now_(now), status_(status), conditions_(conditions) {
        for (const char* field : {"lastRun", "lastVerdict", "lastRunTime", "inconclusiveTimes",
                                  "findings", "caveats"}) {
            if (const auto* value = base::at(now.schedule, std::string("/status/") + field)) {
                status_[field] = *value;
            }
        }
        if (now.notifies) {
            pending_ = base::arrayAt(now.schedule, "/status/pendingNotifications");
        }
        if (api::findCondition(conditions_, kVerifiedCondition) == nullptr) {
            setVerified(api::kUnknown, "NoVerdictYet", "no run has been conclusive yet");
        }
    }

    void addRun(const base::Json& finished) {
        const auto name = base::textAt(finished, "/metadata/name");
        const auto verdict = base::textAt(finished, "/status/verdict");
        const auto why = base::textAt(finished, "/status/reasons/0");
        const auto outcome = "run " + name + " was " + verdict + (why.empty() ? "" : ": " + why);
        const auto news = newFindingsOf(finished);
        if (verdict != "Resilient" || base::textAt(status_, "/lastVerdict", verdict) != verdict ||
            !news.empty()) {
            notify(finished, news);
        }
        status_["lastRun"] = name;
        status_["lastVerdict"] = verdict;
        status_["lastRunTime"] = base::textAt(finished, "/status/completedAt");
        if (verdict == "Inconclusive") {
            return addInconclusive(outcome);
        }
        status_["inconclusiveTimes"] = 0;
        report::putFindingsAndCaveats(finished, status_);
        const auto notes = base::cutUtf8(report::notesAfterVerdict(status_), kMaxNotesBytes);
        if (verdict == "Resilient") {
            setVerified(api::kTrue, verdict, "run " + name + " met every expectation" + notes);
        } else {
            setVerified(api::kFalse, "RunFailed",
                        outcome + notes + "; see " + reportCommand(now_.schedule, name));
        }
    }

    void addInconclusive(const std::string& what) {
        const auto times = base::intAt(status_, "/inconclusiveTimes").value_or(0) + 1;
        status_["inconclusiveTimes"] = times;
        if (times >= kInconclusiveTimes) {
            setVerified(api::kFalse, "ProvesNothing",
                        "the last " + std::to_string(times) +
                            " scheduled times gave no verdict on the application; " + what);
        }
    }

    void finish() {
        if (!pending_.empty()) {
            status_["pendingNotifications"] = pending_;
        }
    }

  private:
    void setVerified(const char* status, const std::string& reason, const std::string& message) {
        api::setCondition(conditions_,
                          conditionFor(now_.schedule, kVerifiedCondition, status, reason, message),
                          now_.seen.now);
    }

    // Returns the reasons of the findings that the last conclusive run did not have. Only reasons
    // are compared, because the evidence differs with every run.
    std::vector<std::string> newFindingsOf(const base::Json& finished) const {
        const auto known = report::findingsIn(status_);
        std::vector<std::string> out;
        for (const auto& one : report::findingsIn(finished.at("status"))) {
            if (std::ranges::count(known, one.reason, &run::Finding::reason) == 0) {
                out.push_back(one.reason);
            }
        }
        return out;
    }

    void notify(const base::Json& finished, const std::vector<std::string>& newFindings) {
        // A stored status without `timingHash` has no record of the runs that were already reported.
        if (!now_.notifies || base::at(now_.schedule, "/status/timingHash") == nullptr) {
            return;
        }
        if (pending_.size() >= kMaxPendingNotifications) {
            pending_.erase(pending_.begin());
        }
        const auto name = base::textAt(finished, "/metadata/name");
        const auto* failed = stoppedBy(now_.timetable.spec, now_.seen);
        pending_.push_back({{"run", name},
                            {"app", base::textAt(finished, "/spec/app")},
                            {"verdict", base::textAt(finished, "/status/verdict")},
                            {"reason", base::textAt(finished, "/status/reason")},
                            {"message", base::textAt(finished, "/status/reasons/0")},
                            {"completedAt", base::textAt(finished, "/status/completedAt")},
                            {"stopped", failed != nullptr && failed->name == name}});
        auto& added = pending_.back();
        report::putFindingsAndCaveats(finished, added);
        if (!newFindings.empty()) {
            added["newFindings"] = newFindings;
        }
        if (const auto harm = report::remainingHarm(finished); !harm.empty()) {
            added["harm"] = harm;
        }
    }

    const Reconciled& now_;
    base::Json& status_;
    api::Conditions& conditions_;
    base::Json pending_ = base::Json::array();
};

void addTimes(const Reconciled& now, bool startsRuns, base::Json& status) {
    const auto& seen = now.seen;
    if (const auto last = std::max(now.decision.lastScheduleTime, seen.lastScheduleTime)) {
        status["lastScheduleTime"] = base::formatTime(*last);
    }
    if (const auto next = startsRuns ? nextTimeOf(now.timetable, seen.now) : std::nullopt) {
        status["nextScheduleTime"] = base::formatTime(*next);
    }
    status["timingHash"] = timingHashOf(now.timetable.spec);
    if (seen.timingChangedAt) {
        status["timingChangedAt"] = base::formatMicroTime(*seen.timingChangedAt);
    }
}

}  // namespace

std::string acknowledgeCommand(const std::string& namespace_, const std::string& runName) {
    return "kubectl annotate -n " + namespace_ + " chaosrun " + runName + " " +
           kAcknowledgedAnnotation + "=true";
}

base::Json statusOf(const Reconciled& now) {
    base::Json status{{"active", base::Json::array()}};
    for (const auto& child : now.seen.children) {
        if (child.active()) {
            status["active"].push_back(child.name);
        }
    }
    auto conditions = api::parseConditions(base::arrayAt(now.schedule, "/status/conditions"));
    const auto scheduled = scheduledCondition(now);
    api::setCondition(conditions, scheduled, now.seen.now);
    addTimes(now, scheduled.status == api::kTrue, status);
    restoreOfSchedule(now.schedule).writeTo(status);
    RunRecord record(now, status, conditions);
    for (const auto* finished : newlyFinished(now)) {
        record.addRun(*finished);
    }
    if (now.decision.skippedUnwillingly) {
        record.addInconclusive(now.decision.told.back().text);
    }
    record.finish();
    status["conditions"] = api::toJson(conditions);
    report::addHistory(now.schedule, now.runs, status);
    return status;
}

base::Json statusOfInvalid(const base::Json& schedule, const Told& problem, base::WallTime now) {
    auto status = schedule.value("status", base::Json::object());
    auto conditions = api::parseConditions(base::arrayAt(status, "/conditions"));
    api::setCondition(
        conditions,
        conditionFor(schedule, kScheduledCondition, api::kFalse, problem.reason, problem.text),
        now);
    status["conditions"] = api::toJson(conditions);
    status.erase("nextScheduleTime");
    restoreOfSchedule(schedule).writeTo(status);
    status["timingHash"] = "invalid";  // so that any correction is a change of the timing
    return status;
}

std::optional<Told> problemOf(const base::Json& schedule) {
    const auto conditions = api::parseConditions(base::arrayAt(schedule, "/status/conditions"));
    for (const char* type : {kScheduledCondition, kVerifiedCondition}) {
        const auto* condition = api::findCondition(conditions, type);
        if (condition != nullptr && condition->status == api::kFalse &&
            condition->reason != kSuspended && condition->reason != kPausedReason) {
            return Told{true, condition->reason, condition->message};
        }
    }
    if (base::textAt(schedule, "/status/regression/verdict") == "Worse") {
        return Told{true, "WorseThanBaseline",
                    base::textAt(schedule, "/status/regression/message")};
    }
    return std::nullopt;
}

}  // namespace chaos::schedule
