#include "cli/page/state.h"

#include <algorithm>
#include <format>
#include <set>

#include "chaos/model/status.h"
#include "chaos/report/findings.h"
#include "chaos/report/report.h"
#include "cli/page/rows.h"
#include "cli/status/out_of_date.h"

namespace cli::page {
namespace {

using base::Json;
using base::textAt;

constexpr size_t kMostEntries = 8;

// Returns the zone names for the page's columns. The spec's zones come first, even without pods.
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
    std::erase_if(seen, [&](const auto& name) { return std::ranges::contains(names, name); });
    names.insert(names.end(), seen.begin(), seen.end());
    if (somePodHasNone || names.empty()) {
        names.emplace_back();
    }
    return names;
}

// Returns an entry for each running operation, shard move and chaos run.
Json inProgress(const api::AppStatus& status, const Activity& activity) {
    auto out = Json::array();
    const auto add = [&](const std::string& title, const std::string& text) {
        out.push_back({{"title", title}, {"text", text}});
    };
    for (const auto& run : activity.chaosRuns) {
        if (const auto progress = api::statusIn<chaos::run::Status>(run); !progress.verdict) {
            add(std::format("Chaos run {}: {}, {}", textAt(run, "/metadata/name"),
                            textAt(run, "/spec/fault/type"), api::word(progress.phase)),
                progress.timeline.empty() ? "" : progress.timeline.back().what);
        }
    }
    for (const auto& operation : status.operations) {
        // Shard moves are skipped here. They are added below from `status.sharding.move`, which
        // every operator version writes.
        if (operation.running() && operation.kind != api::OperationKind::Move &&
            operation.kind != api::OperationKind::Split) {
            add(std::format("{} of {}: {}", api::word(operation.kind),
                            operation.set.substr(0, operation.set.find('/')), operation.step),
                operation.message);
        }
    }
    if (const auto& move = status.sharding->move) {
        add(std::format("{} moves to cluster {}", move->name, move->to), api::word(move->step));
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
        if (const auto status = api::statusIn<chaos::run::Status>(run); status.verdict) {
            add(status.completedAt ? base::formatMicroTime(*status.completedAt) : "",
                std::format("Chaos run {}: {}{}", textAt(run, "/metadata/name"),
                            api::word(status.verdict),
                            status.findings.empty() ? "" : ", with findings"),
                status.firstReason() + chaos::report::notesAfterVerdict(
                                           status.findings, chaos::report::caveatsOf(run, status)),
                status.verdict != chaos::run::Verdict::Resilient);
        }
    }
    std::ranges::stable_sort(out, std::greater(),
                             [](const Json& entry) { return textAt(entry, "/time"); });
    // Only the newest entry of each title is kept, so repeated events do not push out the others.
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

Json backupsOf(const api::AppStatus& status) {
    auto out = Json::array();
    if (const auto& backup = *status.backup; !backup.latest.empty()) {
        out.push_back(std::format("Restorable from {} to {}", backup.earliest, backup.latest));
    }
    for (const char* type :
         {"BackupReady", "ArchiveHealthy", "RehearsalPassed", "ShardsBackedUp"}) {
        const auto* condition = api::findCondition(status.conditions, type);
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

Json stateOf(const AppSnapshot& seen, const load::Load& load, const Activity& activity,
             base::WallTime now) {
    const auto& view = seen.view;
    auto rows = rowsOf(seen, load);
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
    } else if (view.status.conditions.empty()) {
        cause = "No status yet: is the operator running?";
    } else if (!view.errors.empty()) {
        verdict = "Requests fail";
        cause = view.errors + (cause.empty() ? "" : ". Root cause: " + cause);
        remedy = remedy.empty() ? view.errorsRemedy : view.errorsRemedy + "; " + remedy;
    } else if (view.ready && !view.maintenance.empty()) {
        verdict = "In maintenance";
        cause = view.maintenance;
    } else if (view.ready) {
        // The status can still say Ready after pods have failed, especially if the operator's own
        // node is lost. The verdict therefore also depends on the pods.
        verdict = allWell ? "Ready" : "Degraded";
        cause = allWell ? "The application matches its spec."
                        : "Some tiers lack pods, although the operator's last status is Ready.";
    } else if (cause.empty()) {
        verdict = "In progress";
        cause = view.progress;
    }
    return {{"name", view.name},
            {"namespace", view.namespace_},
            {"stage", view.status.stage},
            {"time", base::formatTime(now)},
            {"verdict", verdict},
            {"cause", cause},
            {"lastLogLine", view.lastWords},
            {"remedy", remedy},
            {"zones", zonesOf(seen.app, rows)},
            {"rows", std::move(rows)},
            {"inProgress", inProgress(view.status, activity)},
            {"recent", recent(activity)},
            {"backups", backupsOf(view.status)},
            {"chaosSchedules", scheduleLines(view)},
            {"warnings", view.warnings},
            {"notMeasured", notMeasured},
            {"singlePointsOfFailure", view.singlePointsOfFailure}};
}

}  // namespace cli::page
