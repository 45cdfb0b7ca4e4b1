#include "api/chaos_schedule.h"

#include "api/chaos.h"
#include "api/fields.h"

namespace api {
namespace {

constexpr int64_t kWeek = 604800;

bool digit(char c) {
    return c >= '0' && c <= '9';
}

// "HH:MM" to minutes; 24:00 is the day's end.
std::optional<int64_t> minutes(const std::string& time) {
    if (time.size() != 5 || time[2] != ':' || !digit(time[0]) || !digit(time[1]) ||
        !digit(time[3]) || !digit(time[4])) {
        return std::nullopt;
    }
    int64_t hour = (time[0] - '0') * 10 + (time[1] - '0');
    int64_t minute = (time[3] - '0') * 10 + (time[4] - '0');
    int64_t all = hour * 60 + minute;
    return minute < 60 && all <= 24 * 60 ? std::optional(all) : std::nullopt;
}

void readQuietHours(Fields& spec, std::vector<QuietHours>& out) {
    static const char* kTime = "^([01][0-9]|2[0-3]):[0-5][0-9]$";
    static const char* kTimeOrEnd = "^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$";
    static const char* kDate = "^[0-9]{4}-[0-9]{2}-[0-9]{2}$";
    spec.list("quietHours", {.most = 64},
              "Time windows in which no run starts. Scheduled times within them are skipped.",
              [&](Fields& item) {
                  QuietHours quiet;
                  item.text("name", quiet.name, {0, 63}, "Descriptive name of the window.");
                  item.words("days", quiet.days, {"Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"},
                             "Days of the week on which the window applies. A window that spans "
                             "midnight belongs to the day on which it starts.");
                  std::string begin = "00:00";
                  std::string end = "24:00";
                  item.text("from", begin, {.most = 5, .pattern = kTime},
                            "Time of day at which the window starts.");
                  item.text("to", end, {.most = 5, .pattern = kTimeOrEnd},
                            "Time of day at which the window ends, exclusive. If not after `from`, "
                            "it is on the next day.");
                  item.text("fromDate", quiet.fromDate, {.most = 10, .pattern = kDate},
                            "First date on which the window applies.");
                  item.text("toDate", quiet.toDate, {.most = 10, .pattern = kDate},
                            "Last date on which the window applies, inclusive.");
                  item.serverRule(
                      "`fromDate` must not be after `toDate`",
                      {"!has(self.fromDate) || !has(self.toDate) || self.fromDate <= self.toDate"});
                  auto fromMinute = minutes(begin);
                  auto toMinute = minutes(end);
                  if (!fromMinute || !toMinute) {
                      item.problem().add(item.path(), "from and to are times of day as 22:00");
                      return;
                  }
                  quiet.fromMinute = *fromMinute;
                  quiet.toMinute = *toMinute;
                  out.push_back(std::move(quiet));
              });
}

void readSchedule(Fields& spec, ChaosScheduleSpec& out, ChaosExperimentSpec& experiment) {
    spec.requiredText(
        "schedule", out.schedule, {1, 200}, "give a cron line",
        "Cron expression with five fields (minute, hour, day of month, month, day of week), such "
        "as `0 11 * * MON-FRI`, or one of @yearly, @monthly, @weekly, @daily and @hourly.");
    spec.serverRule("a time zone does not belong in `schedule`: use `timeZone`",
                    {"!self.contains('TZ=')", "schedule"});
    spec.text(
        "timeZone", out.timeZone, {1, 64},
        "IANA time zone of `schedule` and `quietHours`, such as `Europe/Berlin`. Defaults to UTC.");
    spec.integer("startingDeadlineSeconds", out.startingDeadlineSeconds, 10, kWeek,
                 "A scheduled time is skipped if its run cannot start within this many seconds.");
    spec.oneOf("concurrencyPolicy", out.concurrencyPolicy, {"Allow", "Forbid", "Replace"},
               "Action when a run is due while another is active. `Forbid` waits for the active "
               "run. `Allow` starts another, although runs of the same application still wait for "
               "each other. `Replace` aborts the active run first.");
    spec.boolean("suspend", out.suspend,
                 "If true, no runs start. Times missed while suspended are not caught up.");
    readQuietHours(spec, out.quietHours);
    spec.integer(
        "cooldownSeconds", out.cooldownSeconds, 0, kWeek,
        "Skips a scheduled time unless the last run ended at least this many seconds ago "
        "and the application has been Ready for as long. A `Failed` run stops the "
        "schedule until it is annotated `scalableapp.dev/acknowledged`. 0 disables these checks.");
    spec.integer("successfulRunsHistoryLimit", out.successfulRunsHistoryLimit, 0, 100,
                 "Number of `Resilient` runs to retain.");
    spec.integer("failedRunsHistoryLimit", out.failedRunsHistoryLimit, 0, 100,
                 "Number of runs with any other verdict to retain.");
    spec.require("experiment", "say what is run");
    spec.object("experiment",
                "Experiment to run once at each scheduled time. Same as the spec of a "
                "ChaosExperiment, except that `runs` and `control` cannot be set.",
                [&](Fields& from) {
                    readChaosSpec(from, experiment);
                    from.serverRule(
                        "`runs` and `control` may not be set in a schedule, which makes one run "
                        "each time: put them into a ChaosExperiment",
                        {"self.runs == 1 && !self.control"});
                });
}

}  // namespace

base::Result<ChaosScheduleSpec> parseChaosSchedule(const base::Json& object) {
    ChaosScheduleSpec out;
    ChaosExperimentSpec experiment;
    Problem problem;
    problem.refuseUnknown = false;
    problem.trusting = true;
    Fields root(object, "", problem);
    root.object("spec", "Specification of the schedule and its experiment.",
                [&](Fields& spec) { readSchedule(spec, out, experiment); });
    out.app = experiment.app;
    if (problem.found()) {
        return base::fail(problem.all.front().line);
    }
    if (out.schedule.empty()) {
        return base::fail("spec.schedule: is empty: give a cron line, as \"0 11 * * MON-FRI\"");
    }
    if (out.app.empty()) {
        return base::fail("spec.experiment.app: names no ScalableApp");
    }
    if (experiment.runs != 1 || experiment.control) {
        return base::fail(
            "spec.experiment: runs and control may not be set in a schedule, which makes one run "
            "each time: put them into a ChaosExperiment");
    }
    return out;
}

base::Json describeChaosSchedule(Problem& problem) {
    return describe(
        [](Fields& root) {
            root.require("spec", "say what is run, and when");
            root.object("spec", "Specification of the schedule and its experiment.",
                        [](Fields& spec) {
                            ChaosScheduleSpec out;
                            ChaosExperimentSpec experiment;
                            readSchedule(spec, out, experiment);
                        });
            root.serverRule(
                "metadata.name must be at most 40 characters: other names are derived from it",
                {"self.metadata.name.size() <= 40"});
        },
        problem);
}

}  // namespace api
