#include "plan/backup/rehearsal.h"

#include <string>

#include "api/pod.h"
#include "base/text.h"
#include "plan/backup/pods.h"
#include "plan/backup/report.h"
#include "plan/backup/repository.h"
#include "plan/common/job_runs.h"
#include "plan/release/migrated.h"

namespace plan {
namespace {

using base::Json;
using base::textAt;

// Returns the report that operator/patroni/backup/rehearsal.py writes as its termination message.
Json reportIn(const std::vector<const Json*>& pods) {
    for (const auto* pod : pods) {
        const auto end = api::containerStatus(*pod, kBackupContainer).exit;
        if (auto report = base::parseJson(end ? end->message : "")) {
            return std::move(report).value();
        }
    }
    return Json::object();
}

std::string whyItFailed(const Json& job, const std::vector<const Json*>& pods, const Json& report) {
    if (auto error = textAt(report, "/error"); !error.empty()) {
        return error;
    }
    if (ranOutOfTime(job, pods)) {
        return "it did not finish within `database.backup.rehearsal.timeoutSeconds`";
    }
    const auto exit = exitOf(pods);
    return exit.empty() ? "its pod was removed" : exit;
}

api::RehearsalStatus resultOf(const Json& job, const Observed& observed) {
    const auto pods = podsOfJob(job, observed);
    const Json report = reportIn(pods);
    const auto* complete = endedAs(job, "Complete");
    const auto* end = complete != nullptr ? complete : endedAs(job, "Failed");
    const auto message =
        complete != nullptr ? textAt(report, "/result") : whyItFailed(job, pods, report);
    return backups::bounded(api::RehearsalStatus{
        .job = textAt(job, "/metadata/name"),
        .passed = complete != nullptr,
        .message = base::cutUtf8(base::oneLine(message), backups::kLongestMessage),
        .backup = textAt(report, "/backup"),
        .finishedAt = end == nullptr ? "" : textAt(*end, "/lastTransitionTime"),
        .seconds = base::intAt(report, "/seconds")});
}

}  // namespace

api::Part<api::RehearsalStatus> lastRehearsal(const Cluster& db, const Observed& observed) {
    const auto& before = db.backupStatus()->rehearsal;
    for (const auto* job : jobsOf(observed, backupTierOf(db))) {
        if (textAt(*job, "/metadata/labels/scalableapp.dev~1role") != kRehearsalRole ||
            !isFinished(*job)) {
            continue;
        }
        auto result = resultOf(*job, observed);
        // If the status already describes this Job, replace it only with a result that has the
        // pod's report (`seconds` is set). The report is lost once the pod is deleted.
        if (result.job == before->job ? result.seconds.has_value()
                                      : result.finishedAt >= before->finishedAt) {
            return result;
        }
        break;
    }
    return before;
}

}  // namespace plan
