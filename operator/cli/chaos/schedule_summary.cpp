#include "cli/chaos/schedule_summary.h"

#include "api/object.h"
#include "base/json.h"
#include "base/text.h"
#include "chaos/model/kinds.h"
#include "chaos/report/findings.h"
#include "chaos/schedule/standing.h"
#include "kube/client.h"

namespace cli {
namespace {

// How long after `nextScheduleTime` a schedule counts as overdue. A working controller advances
// that time as soon as it is reached.
constexpr std::chrono::minutes kScheduleOverdue{5};

std::string problemOfSchedule(const base::Json& schedule, base::WallTime now) {
    const bool hasStatus = base::at(schedule, "/status/conditions") != nullptr;
    const auto expected = chaos::schedule::timeIn(
        schedule, hasStatus ? "/status/nextScheduleTime" : "/metadata/creationTimestamp");
    if (expected && now > *expected + kScheduleOverdue) {
        return "the chaos controller has not processed it since " + base::formatTime(*expected) +
               ": kubectl scalableapp check";
    }
    const auto problem = chaos::schedule::problemOf(schedule);
    return problem ? base::oneLine(problem->text) : "";
}

}  // namespace

std::vector<std::string> ScheduleSummary::notes() const {
    std::vector<std::string> out;
    out.reserve(findings.size() + caveats.size());
    for (const auto& one : findings) {
        out.push_back("finding " + chaos::report::evidenceLine(one) +
                      "; to fix it: " + chaos::report::remedyLine(one));
    }
    for (const auto& caveat : caveats) {
        out.push_back("caveat: " + base::oneLine(caveat));
    }
    return out;
}

ScheduleSummary summaryOfSchedule(const base::Json& schedule, base::WallTime now) {
    const auto name = base::textAt(schedule, "/metadata/name");
    auto line = name + ": " + base::textAt(schedule, "/status/lastVerdict", "no verdict yet");
    if (const auto ended = chaos::schedule::timeIn(schedule, "/status/lastRunTime")) {
        line += " at " + base::formatTime(*ended);
    }
    const auto* scheduled = api::conditionOf(schedule, "Scheduled");
    if (const auto next = base::textAt(schedule, "/status/nextScheduleTime"); !next.empty()) {
        line += ", next at " + next;
    } else if (scheduled != nullptr && base::viewAt(*scheduled, "/status") == "False") {
        line += ", starts no runs (" + base::textAt(*scheduled, "/reason") + ")";
    }
    if (const auto waiting = base::arrayAt(schedule, "/status/pendingNotifications").size()) {
        line += ", messages not yet accepted by the webhook: " + std::to_string(waiting);
    }
    const auto status = schedule.value("status", base::Json::object());
    return {.name = name,
            .line = line,
            .problem = problemOfSchedule(schedule, now),
            .findings = chaos::report::findingsIn(status),
            .caveats = chaos::report::caveatsIn(status)};
}

std::vector<ScheduleSummary> readSchedules(kube::Client& client, const std::string& namespace_,
                                           const std::string& app, base::WallTime now) {
    std::vector<ScheduleSummary> out;
    const auto list = client.list(chaos::kChaosSchedules, {.namespace_ = namespace_}, {});
    if (!list) {
        // NotFound means that the CRD is missing
        if (!list.error().is(kube::ErrorKind::NotFound)) {
            out.push_back(
                {.name = "", .line = "not checked: " + list.error().str(), .problem = ""});
        }
        return out;
    }
    for (const auto& item : list->items) {
        const auto schedule = item->json();
        if (app.empty() || base::textAt(schedule, "/spec/experiment/app") == app) {
            auto& added = out.emplace_back(summaryOfSchedule(schedule, now));
            added.line.insert(0, namespace_.empty() ? item->meta().key.namespace_ + "/" : "");
        }
    }
    return out;
}

}  // namespace cli
