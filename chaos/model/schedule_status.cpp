#include "chaos/model/schedule_status.h"

#include <format>

namespace chaos {
namespace {

constexpr const char* kPendingField = "pendingNotifications";

}  // namespace

void Notification::declare(api::StatusFields& f) {
    f.style.microseconds = true;
    f.require({"run"});
    f.text("run", run, {253}, "Name of the run.");
    f.evenIfEmpty().text("app", app, {253}, "Its application.");
    f.word("verdict", verdict, "Its verdict.");
    f.evenIfEmpty().text("reason", reason, {1024}, "Reason for the verdict.");
    f.evenIfEmpty().text("message", message, {1024}, "The deciding measurement.");
    f.time("completedAt", completedAt, "When the run finished.");
    f.boolean("stopped", stopped, "Whether the run has stopped the schedule.");
    f.list("findings", findings, {32}, "The run's findings.");
    f.texts("newFindings", newFindings, {.most = 32, .itemAbout = "One reason."}, {64},
            "The reasons among them that the previous conclusive run did not have.");
    f.texts("caveats", caveats, {.most = 32, .itemAbout = "One caveat."}, {1024},
            "The run's caveats.");
    f.text("harm", harm, {2048}, "What the run has left broken, and the command that repairs it.");
}

base::Json patchThatRemoves(const Notification& sent) {
    const auto first = std::format("/status/{}/0", kPendingField);
    return base::Json::array({{{"op", "test"}, {"path", first + "/run"}, {"value", sent.run}},
                              {{"op", "remove"}, {"path", first}}});
}

void ScheduleStatus::declare(api::StatusFields& f) {
    f.time("lastScheduleTime", lastScheduleTime,
           "Last scheduled time that was processed, by starting a run or by skipping it for a "
           "reason.");
    f.time("nextScheduleTime", nextScheduleTime,
           "Next scheduled time outside the quiet hours. Unset while the schedule starts no runs.");
    f.style.microseconds = true;  // all times from here on have microsecond precision
    f.text("timingHash", timingHash, {16}, "Digest of the settings that decide when runs start.");
    f.time("timingChangedAt", timingChangedAt,
           "When a change of those settings was last observed. Earlier times start no run.");
    f.object("restored", restored, "Set if the object has Velero's restore label.");
    f.texts("active", active, {100}, {253}, "Names of the active runs.");
    f.text("lastRun", lastRun, {253}, "Name of the last finished run.");
    f.word("lastVerdict", lastVerdict, "Verdict of the last finished run.");
    f.time("lastRunTime", lastRunTime, "When that run finished.");
    f.number("inconclusiveTimes", inconclusiveTimes, api::kCount,
             "Scheduled times since the last conclusive run whose run was `Inconclusive`, or could "
             "not start.");
    f.list("findings", findings, {32},
           "Weaknesses that the last conclusive run has seen, the worst first.");
    f.texts("caveats", caveats, {.most = 32, .itemAbout = "One caveat."}, {1024},
            "Why the verdict of that run may say less than it seems to.");
    f.list(kPendingField, pendingNotifications, {kMaxPendingNotifications},
           "Messages that the webhook has not accepted yet, oldest first.");
    f.object(
        "statistics", statistics,
        "Statistics over the runs of the current experiment that finished after the last run that "
        "may have been deleted (`successfulRunsHistoryLimit`, `failedRunsHistoryLimit`).");
    f.object("accepted", accepted,
             "Baseline statistics that later runs are compared with. To set them, run `kubectl "
             "scalableapp chaos accept --schedule NAME`, or annotate `scalableapp.dev/accept` with "
             "a time.");
    f.object("regression", regression, "Comparison of later runs with the accepted baseline.");
    api::declareConditions(f, conditions, {.most = 16},
                           "`Scheduled`: runs are started when they are due. `Verified`: the "
                           "latest runs show that the application is resilient.");
}

}  // namespace chaos
