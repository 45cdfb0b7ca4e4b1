#include "cli/chaos/schedule_summary.h"

#include "base/json.h"
#include "base/text.h"
#include "chaos/model/kinds.h"
#include "chaos/model/schedule_status.h"
#include "chaos/report/findings.h"
#include "chaos/schedule/standing.h"
#include "kube/client.h"

namespace cli {
namespace {

// How long after `nextScheduleTime` a schedule counts as overdue. A working controller advances
// that time as soon as it is reached.
constexpr std::chrono::minutes kScheduleOverdue{5};

std::string problemOfSchedule(const base::Json& schedule, const chaos::ScheduleStatus& status,
                              base::WallTime now) {
    auto expected = status.nextScheduleTime;
    if (base::WallTime created;
        status.conditions.empty() &&
        base::parseTime(base::textAt(schedule, "/metadata/creationTimestamp"), created)) {
        expected = created;
    }
    if (expected && now > *expected + kScheduleOverdue) {
        return "the chaos controller has not processed it since " + base::formatTime(*expected) +
               ": kubectl scalableapp check";
    }
    const auto problem = chaos::schedule::problemOf(status);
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
    const auto status = api::statusIn<chaos::ScheduleStatus>(schedule);
    auto line =
        name + ": " + (status.lastVerdict ? api::word(status.lastVerdict) : "no verdict yet");
    if (status.lastRunTime) {
        line += " at " + base::formatTime(*status.lastRunTime);
    }
    const auto* scheduled = api::findCondition(status.conditions, "Scheduled");
    if (status.nextScheduleTime) {
        line += ", next at " + base::formatTime(*status.nextScheduleTime);
    } else if (scheduled != nullptr && scheduled->status == api::kFalse) {
        line += ", starts no runs (" + scheduled->reason + ")";
    }
    if (const auto waiting = status.pendingNotifications.size()) {
        line += ", messages not yet accepted by the webhook: " + std::to_string(waiting);
    }
    return {.name = name,
            .line = line,
            .problem = problemOfSchedule(schedule, status, now),
            .findings = status.findings,
            .caveats = status.caveats};
}

std::vector<ScheduleSummary> readSchedules(kube::Client& client, const std::string& namespace_,
                                           const std::string& app, base::WallTime now) {
    std::vector<ScheduleSummary> out;
    const auto list = client.list(chaos::kChaosSchedules, {.namespace_ = namespace_}, {});
    if (!list) {
        // NotFound is not reported: it only means that the chaos CRDs are not installed.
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
