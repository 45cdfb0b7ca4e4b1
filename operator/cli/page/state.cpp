#include "cli/page/state.h"

#include <algorithm>
#include <set>

#include "chaos/report/findings.h"
#include "cli/page/rows.h"
#include "cli/status/out_of_date.h"

namespace cli::page {
namespace {

using base::Json;
using base::textAt;

constexpr size_t kMostEntries = 8;

// Returns the zone columns. The spec's zones come first, and keep their column even without pods.
Json zonesOf(const Json& app, const Json& rows) {
    std::vector<std::string> names;
    for (const auto& zone : base::arrayAt(app, "/spec/zones")) {
        names.push_back(textAt(zone, "/name"));
    }
    std::set<std::string> seen;
    for (const auto& row : rows) {
        for (const auto& pod : base::arrayAt(row, "/pods")) {
            seen.insert(textAt(pod, "/zone"));
        }
    }
    const bool somePodHasNone = seen.erase("") > 0;
    std::erase_if(seen, [&](const auto& name) { return std::ranges::count(names, name) > 0; });
    names.insert(names.end(), seen.begin(), seen.end());
    if (somePodHasNone || names.empty()) {
        names.emplace_back();
    }
    return names;
}

// Operations, shard moves and chaos runs that are under way.
Json inProgress(const Json& app, const Activity& activity) {
    auto out = Json::array();
    const auto add = [&](const std::string& title, const std::string& text) {
        out.push_back({{"title", title}, {"text", text}});
    };
    for (const auto& run : activity.chaosRuns) {
        const auto& timeline = base::arrayAt(run, "/status/timeline");
        if (textAt(run, "/status/verdict").empty()) {
            add("Chaos run " + textAt(run, "/metadata/name") + ": " +
                    textAt(run, "/spec/fault/type") + ", " + textAt(run, "/status/phase"),
                timeline.empty() ? "" : textAt(timeline.back(), "/what"));
        }
    }
    for (const auto& operation : base::arrayAt(app, "/status/operations")) {
        const auto kind = textAt(operation, "/kind");
        const auto set = textAt(operation, "/set");
        // Shard moves are added below, from `status.sharding.move`, which every operator version
        // writes.
        if (const auto step = textAt(operation, "/step");
            step != "Succeeded" && step != "Failed" && kind != "Move" && kind != "Split") {
            add(textAt(operation, "/kind") + " of " + set.substr(0, set.find('/')) + ": " + step,
                textAt(operation, "/message"));
        }
    }
    if (const auto to = base::intAt(app, "/status/sharding/move/to")) {
        add(textAt(app, "/status/sharding/move/name") + " moves to cluster " + std::to_string(*to),
            textAt(app, "/status/sharding/move/step"));
    }
    return out;
}

Json recent(const Activity& activity) {
    std::vector<Json> out;
    const auto add = [&](const std::string& time, const std::string& title, const std::string& text,
                         bool bad) {
        out.push_back({{"time", time}, {"title", title}, {"text", text}, {"bad", bad}});
    };
    for (const auto& event : activity.events) {
        add(textAt(event, "/series/lastObservedTime",
                   textAt(event, "/lastTimestamp", textAt(event, "/eventTime"))),
            textAt(event, "/reason"), textAt(event, "/message"),
            textAt(event, "/type") == "Warning");
    }
    for (const auto& run : activity.chaosRuns) {
        if (const auto verdict = textAt(run, "/status/verdict"); !verdict.empty()) {
            auto notes = Json::object();
            chaos::report::putFindingsAndCaveats(run, notes);
            add(textAt(run, "/status/completedAt"),
                "Chaos run " + textAt(run, "/metadata/name") + ": " + verdict +
                    (notes.contains("findings") ? ", with findings" : ""),
                textAt(run, "/status/reasons/0") + chaos::report::notesAfterVerdict(notes),
                verdict != "Resilient");
        }
    }
    std::ranges::stable_sort(out, std::greater(),
                             [](const Json& entry) { return textAt(entry, "/time"); });
    // Only the newest entry of each title is kept, or a rollout's repeats would push out the rest.
    std::set<std::string> titles;
    std::erase_if(
        out, [&](const Json& entry) { return !titles.insert(textAt(entry, "/title")).second; });
    out.resize(std::min(out.size(), kMostEntries));
    // Warnings from before the application last became Ready are no longer marked as bad.
    const auto isReady = [](const Json& entry) { return entry["title"] == "Ready"; };
    for (auto entry = std::ranges::find_if(out, isReady); entry != out.end(); ++entry) {
        (*entry)["bad"] = false;
    }
    return out;
}

Json backupsOf(const AppStatus& status) {
    auto out = Json::array();
    if (const auto latest = textAt(status.app, "/status/backup/latest"); !latest.empty()) {
        out.push_back("Restorable from " + textAt(status.app, "/status/backup/earliest") + " to " +
                      latest);
    }
    for (const char* type :
         {"BackupReady", "ArchiveHealthy", "RehearsalPassed", "ShardsBackedUp"}) {
        const auto* condition = api::findCondition(status.view.conditions, type);
        if (condition != nullptr && condition->status != api::kTrue) {
            out.push_back(condition->reason + ": " + condition->message);
        }
    }
    return out;
}

Json scheduleLines(const AppView& view) {
    auto out = Json::array();
    for (const auto& schedule : view.chaosSchedules) {
        out.push_back(schedule.line);
        for (const auto& note : schedule.notes()) {
            out.push_back(schedule.name + ", " + note);
        }
    }
    return out;
}

}  // namespace

Json stateOf(const AppStatus& status, const load::Load& load, const Activity& activity,
             base::WallTime now) {
    const auto& view = status.view;
    auto rows = rowsOf(status, load);
    const bool allWell =
        std::ranges::all_of(rows, [](const Json& row) { return row["level"] == "ok"; });
    std::string verdict = "Not ready";
    std::string cause = view.rootCause;
    std::string remedy = view.whatToDo;
    auto notMeasured = load.notMeasured;
    if (!view.operator_.notChecked.empty()) {
        notMeasured["whether an operator is running"] = view.operator_.notChecked;
    }
    if (view.operator_.missing) {
        verdict = "No operator";
        cause = "No operator is running, so the application's status may be out of date.";
        remedy = view.operator_.remedy;
    } else if (!view.outOfDate.empty()) {
        verdict = "Status out of date";
        cause = "The pods contradict the operator's last status (" + view.outOfDate + ").";
        remedy = kOutOfDateRemedy;
    } else if (view.conditions.empty()) {
        cause = "No status yet: is the operator running?";
    } else if (!view.errors.empty()) {
        verdict = "Requests fail";
        cause = view.errors + (cause.empty() ? "" : ". Root cause: " + cause);
        remedy = remedy.empty() ? view.errorsRemedy : view.errorsRemedy + "; " + remedy;
    } else if (view.ready && !view.maintenance.empty()) {
        verdict = "In maintenance";
        cause = view.maintenance;
    } else if (view.ready) {
        // The status lags behind the pods, for longer if the operator's own node is lost.
        verdict = allWell ? "Ready" : "Degraded";
        cause = allWell ? "The application matches its spec."
                        : "Some tiers lack pods, although the operator's last status is Ready.";
    } else if (cause.empty()) {
        verdict = "In progress";
        cause = view.progress;
    }
    return {{"name", view.name},
            {"namespace", view.namespace_},
            {"stage", view.stage},
            {"time", base::formatTime(now)},
            {"verdict", verdict},
            {"cause", cause},
            {"lastLogLine", view.lastWords},
            {"remedy", remedy},
            {"zones", zonesOf(status.app, rows)},
            {"rows", std::move(rows)},
            {"inProgress", inProgress(status.app, activity)},
            {"recent", recent(activity)},
            {"backups", backupsOf(status)},
            {"chaosSchedules", scheduleLines(view)},
            {"warnings", view.warnings},
            {"notMeasured", notMeasured},
            {"singlePointsOfFailure", view.singlePointsOfFailure}};
}

}  // namespace cli::page
