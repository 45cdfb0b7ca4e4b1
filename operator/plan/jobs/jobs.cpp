#include "plan/jobs/jobs.h"

#include <algorithm>

#include "api/labels.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/log_excerpt.h"
#include "plan/common/lost_status.h"
#include "plan/common/merge.h"
#include "plan/common/names.h"
#include "plan/common/patches.h"
#include "plan/common/region.h"
#include "plan/pod/pod_template.h"
#include "plan/pod/program_pod.h"
#include "plan/recreate/stop.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;
using namespace std::chrono_literals;

// The Job's deadline also covers retries and a pod that finds no node, but it deletes the pod with
// its log. So the pod's own deadline comes first, by less than the 10 s that precede a retry.
constexpr int64_t kJobDeadlineMarginSeconds = 5;

std::string roleOf(const Json& object) {
    const auto* labels = base::at(object, "/metadata/labels");
    return labels == nullptr ? "" : labels->value(api::kRoleLabel, "");
}

std::string nameOf(const ScalableApp& app, const api::Job& job) {
    return app.name + "-job-" + job.name;
}

Json cronJobOf(const ScalableApp& app, const api::Job& job, Json pod) {
    Json labels = pod["metadata"]["labels"];
    Json out = childOf(app, "batch/v1", "CronJob", nameOf(app, job), kJobsTier);
    out["metadata"]["labels"] = labels;
    out["spec"] = {{"schedule", job.schedule},
                   // One that goes on still is not joined by another.
                   {"concurrencyPolicy", "Forbid"},
                   // Without it, a CronJob that was kept from running for long never runs again.
                   {"startingDeadlineSeconds", kJobStartingDeadline.count()},
                   {"successfulJobsHistoryLimit", 1},
                   {"failedJobsHistoryLimit", 1},
                   {"jobTemplate",
                    {{"metadata", {{"labels", std::move(labels)}}},
                     {"spec",
                      {{"backoffLimit", job.retries},
                       {"activeDeadlineSeconds", job.timeoutSeconds + kJobDeadlineMarginSeconds},
                       // A retry does not start beside a pod that is still terminating.
                       {"podReplacementPolicy", "Failed"},
                       {"template", std::move(pod)}}}}}};
    if (!job.timeZone.empty()) {
        out["spec"]["timeZone"] = job.timeZone;
    }
    return out;
}

// The newest first.
std::vector<const Json*> runsOf(const std::string& job, const Observed& observed) {
    auto out = jobsOf(observed, kJobsTier);
    std::erase_if(out, [&](const Json* run) { return roleOf(*run) != job; });
    return out;
}

std::vector<const Json*> droppedCronJobs(const ScalableApp& app, const Observed& observed) {
    auto out = childrenOf(observed, kJobsTier);
    std::erase_if(out, [&](const Json* child) {
        return textAt(*child, "/kind") != "CronJob" ||
               base::at(*child, "/metadata/deletionTimestamp") != nullptr ||
               std::any_of(app.jobs.begin(), app.jobs.end(),
                           [&](const api::Job& job) { return job.name == roleOf(*child); });
    });
    return out;
}

// CronJobs that the spec no longer has, but whose deletion would kill a run. Before a handover, all
// of them stay, because the other region continues from their last runs.
std::vector<const Json*> finishing(const ScalableApp& app, const Observed& observed) {
    auto out = droppedCronJobs(app, observed);
    if (isDraining(app)) {
        return out;
    }
    std::erase_if(out, [&](const Json* child) {
        auto runs = runsOf(roleOf(*child), observed);
        return std::none_of(runs.begin(), runs.end(),
                            [&](const Json* run) { return isUnderWay(*run, observed); });
    });
    return out;
}

Json suspended(const ScalableApp& app, const Json& cronJob) {
    Json out = childOf(app, "batch/v1", "CronJob", textAt(cronJob, "/metadata/name"), kJobsTier);
    out["metadata"]["labels"][api::kRoleLabel] = roleOf(cronJob);
    out["spec"] = cronJob.value("spec", Json::object());
    out["spec"]["suspend"] = true;
    return out;
}

// The annotation tells this from a suspension by a person, which outlasts the maintenance.
void suspendForMaintenance(const ScalableApp& app, const Json& cronJob, TierIntents& out) {
    const bool ours = !annotationOf(cronJob, "scalableapp.dev/maintenance").empty();
    const bool isSuspended = base::boolAt(cronJob, "/spec/suspend") == true;
    const bool suspends = app.maintenance.enabled || recreateStopsJobs(app);
    if (suspends ? isSuspended : !ours) {
        return;
    }
    constexpr const char* kMark = "/metadata/annotations/scalableapp.dev~1maintenance";
    out.patches.push_back(
        patchOf(cronJob, {Json{{"op", "add"}, {"path", "/spec/suspend"}, {"value", suspends}},
                          suspends ? Json{{"op", "add"}, {"path", kMark}, {"value", "suspended"}}
                                   : Json{{"op", "remove"}, {"path", kMark}}}));
}

// Kubernetes starts the last run that was due after `status.lastScheduleTime`. So a run that was due
// during a handover starts here, and one that the other region has started does not.
void continueSchedule(const Json& present, base::WallTime stopped, Json& wanted, TierIntents& out) {
    const auto gap = std::chrono::ceil<std::chrono::seconds>(cronJobCreation(present) - stopped);
    wanted["spec"]["startingDeadlineSeconds"] = (kJobStartingDeadline + std::max(gap, 0s)).count();
    if (lastScheduleOf(present) >= stopped) {
        return;
    }
    auto patch = patchOf(present, {Json{{"op", "add"},
                                        {"path", "/status/lastScheduleTime"},
                                        {"value", base::formatTime(stopped)}}});
    patch.subresource = "status";
    out.patches.push_back(std::move(patch));
    // A CronJob that has outlasted the other region's term would repeat that region's last run.
    if (base::boolAt(present, "/spec/suspend") == true && cronJobCreation(present) < stopped) {
        wanted["spec"]["suspend"] = true;
    }
}

TierIntents jobsIntents(const ScalableApp& app, const Observed& observed) {
    TierIntents out;
    const auto stopped = jobsStoppedAt(app);
    for (const auto* cronJob : finishing(app, observed)) {
        out.objects.push_back(suspended(app, *cronJob));
    }
    for (const auto& job : app.jobs) {
        auto pod = taskPod(app, {.tier = kJobsTier,
                                 .role = job.name,
                                 .command = job.command,
                                 .args = job.args,
                                 .timeoutSeconds = job.timeoutSeconds,
                                 .settings = job.settings,
                                 .keepEndOfLog = true});
        // A refused job keeps the previous release's image, which Recreate must not start again.
        const auto* present = findChild(observed, "CronJob", nameOf(app, job));
        if (present != nullptr &&
            (pod || !app.web.recreates || base::boolAt(*present, "/spec/suspend") != true)) {
            suspendForMaintenance(app, *present, out);
        }
        if (!pod) {
            refusePart(invalidPatch(pod.error().message, job.name), out);
            continue;
        }
        Json wanted = cronJobOf(app, job, std::move(*pod));
        if (present != nullptr && stopped.contains(job.name)) {
            continueSchedule(*present, stopped.at(job.name), wanted, out);
        }
        out.objects.push_back(std::move(wanted));
    }
    return out;
}

Cause failureOf(const ScalableApp& app, const api::Job& job, const Json& run, const Json& failed,
                const Observed& observed) {
    auto pods = podsOfJob(run, observed);
    auto name = textAt(run, "/metadata/name");
    std::string detail = "its last run failed";
    if (ranOutOfTime(run, pods)) {
        detail = "its last run did not finish within `jobs[].timeoutSeconds` (" +
                 std::to_string(job.timeoutSeconds) + ")";
    } else if (auto exit = exitOf(pods); !exit.empty()) {
        auto line = mostTellingLine(lastLogLines(app, pods));
        detail += " with " + exit + (line.empty() ? "" : ": " + line);
    }
    // The Job's own deadline leaves no pod.
    detail +=
        textAt(failed, "/reason") == "DeadlineExceeded" && pods.empty()
            ? ", see: kubectl describe -n " + app.namespace_ + " job/" + name
            : ", its log: kubectl logs -n " + app.namespace_ + " job/" + name + " --all-containers";
    return {.reason = "JobFailed",
            .part = job.name,
            .subject = name,
            .detail = detail,
            .since = textAt(failed, "/lastTransitionTime")};
}

// A run that cannot start, or else the failure of the last run that has finished.
std::optional<Cause> troubleOf(const ScalableApp& app, const api::Job& job,
                               const Observed& observed) {
    for (const auto* run : runsOf(job.name, observed)) {
        if (const auto* failed = endedAs(*run, "Failed")) {
            return failureOf(app, job, *run, *failed, observed);
        }
        if (isFinished(*run)) {
            break;
        }
        if (auto cause = whyNotStarted(*run, observed); cause && !cause->starting) {
            cause->part = job.name;
            cause->detail = "run " + textAt(*run, "/metadata/name") + " cannot start" +
                            (cause->detail.empty() ? "" : ": " + cause->detail);
            return cause;
        }
    }
    return std::nullopt;
}

// A job that fails keeps no request from being answered: it is told, and the application is ready.
TierState state(const ScalableApp& app, const Observed& observed) {
    TierState out;
    out.settled = true;
    auto& status = out.summary.jobs.edit();
    for (const auto& job : app.jobs) {
        if (auto cause = troubleOf(app, job, observed)) {
            ++status.failing;
            out.cause = out.cause ? out.cause : cause;
        }
    }
    out.serving = status.failing == 0;
    auto all = std::to_string(app.jobs.size());
    out.progress = all + (app.jobs.size() == 1 ? " job" : " jobs") +
                   (app.maintenance.enabled  ? " suspended for maintenance"
                    : recreateStopsJobs(app) ? " suspended for the release"
                                             : " on schedule");
    status.scheduled = std::ssize(app.jobs);
    status.finishing = std::ssize(finishing(app, observed));
    if (status.finishing > 0) {
        out.progress +=
            ", " + std::to_string(status.finishing) +
            (isDraining(app) ? " suspended for the handover" : " removed and finishing a run");
    } else if (app.jobs.empty()) {
        out.requeueAfter = 100ms;  // the next plan drops the tier from the status
    }
    return out;
}

void recoverJobs(const ScalableApp& app, const Observed& observed, api::AppStatus& out) {
    if (hasLostStatus(app, observed)) {
        if (const auto removed = finishing(app, observed); !removed.empty()) {
            out.jobs.edit().finishing = std::ssize(removed);
        }
    }
}

// The tier outlives its last job until that job's run has ended.
bool jobsWanted(const ScalableApp& app) {
    return !app.jobs.empty() || app.status.jobs->scheduled > 0 || app.status.jobs->finishing > 0;
}

}  // namespace

Tier jobsTier() {
    return {.name = kJobsTier,
            .condition = "JobsSucceeded",
            .pods = TierPods{.role = PodRole::Task, .logsRank = 4},
            .wanted = jobsWanted,
            .intents = jobsIntents,
            .state = state,
            .recover = recoverJobs,
            .remedies = {{"JobFailed",
                          "see its log: kubectl -n $NS logs -l $PODS --all-containers --prefix"}}};
}

}  // namespace plan
