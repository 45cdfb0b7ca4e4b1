#include "plan/migration/migration.h"

#include <algorithm>

#include "api/labels.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/names.h"
#include "plan/common/region.h"
#include "plan/common/requeue.h"
#include "plan/diff.h"
#include "plan/migration/guard.h"
#include "plan/migration/guard_login.h"
#include "plan/migration/retry.h"
#include "plan/migration/shards.h"
#include "plan/migration/state.h"
#include "plan/pod/pod_template.h"
#include "plan/pod/program_pod.h"
#include "plan/release/migrated.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

// Of earlier releases.
constexpr size_t kMostKept = 10;
constexpr int64_t kShardsAtOnce = 4;

// Without `retries` it is the Job as operators made it that neither retried nor kept the log's end:
// an upgrade of the operator must not make a failed Job look outdated, and so run it again.
// `run`: that of the guard; empty: none.
base::Result<Json> jobOf(const ScalableApp& app, std::optional<int64_t> retries,
                         const std::string& run, std::optional<int64_t> shard = {}) {
    auto settings = app.migration->settings;
    settings.env = migrationEnvironment(app, shard);
    auto pod = taskPod(app, {.tier = kMigrationTier,
                             .command = app.migration->command,
                             .args = app.migration->args,
                             .timeoutSeconds = app.migration->timeoutSeconds,
                             .settings = settings,
                             .keepEndOfLog = retries.has_value(),
                             .direct = true});
    if (!pod) {
        return base::fail(pod.error().message);
    }
    Json out = childOf(app, "batch/v1", "Job",
                       shard ? shardJobName(app, *shard) : migrationName(app), kMigrationTier);
    if (shard) {
        out["metadata"]["labels"][api::kRoleLabel] = kShardRole;
    }
    if (retries) {
        out["metadata"]["annotations"][kRetriesAnnotation] = std::to_string(*retries);
    }
    // A pod that had to leave its node has not failed.
    Json moved{
        {"action", "Ignore"},
        {"onPodConditions", Json::array({{{"type", "DisruptionTarget"}, {"status", "True"}}})}};
    out["spec"] = {{"backoffLimit", 0},
                   {"podFailurePolicy", {{"rules", Json::array({std::move(moved)})}}},
                   {"template", std::move(*pod)}};
    if (app.migration->guard && !run.empty()) {
        putUnderGuard(app, run, out);
    }
    return out;
}

// A migration that is cut off can leave half a schema, whether or not the spec still asks for it.
std::vector<const Json*> underWay(const ScalableApp&, const Observed& observed) {
    auto out = jobsOf(observed, kMigrationTier);
    std::erase_if(out, [&](const Json* job) { return !isUnderWay(*job, observed); });
    return out;
}

// What is done already, of whatever release.
std::vector<const Json*> completed(const Observed& observed) {
    auto out = jobsOf(observed, kMigrationTier);
    std::erase_if(out, [](const Json* job) {
        return endedAs(*job, "Complete") == nullptr ||
               job->at("metadata").at("labels").value(api::kRoleLabel, "") == kShardRole;
    });
    out.resize(std::min(out.size(), kMostKept));
    return out;
}

// A Job's pod template cannot be changed, so one that failed or cannot start is replaced.
bool isToBeReplaced(const ScalableApp& app, const Json& job, const Observed& observed,
                    TierIntents& out, std::optional<int64_t> shard = {}) {
    if (endedAs(job, "Complete") != nullptr || isUnderWay(job, observed)) {
        return false;
    }
    auto wanted = jobOf(app, retriesBefore(job), guardRunOf(job), shard);
    if (wanted && annotationOf(job, kHashAnnotation) != intentHash(*wanted)) {
        return true;
    }
    auto retry = retryTime(app, job, observed);
    if (retry && observed.now < *retry) {
        sooner(out.requeueAfter, untilAfter(*retry, observed.now));
        return false;
    }
    return retry && migrationMayStart(app, observed);
}

// No further shard starts after a failure, so that a wrong migration reaches as few as possible.
void migrateShards(const ScalableApp& app, const std::vector<ShardRun>& runs,
                   const Observed& observed, TierIntents& out) {
    int64_t room = kShardsAtOnce;
    std::vector<const Json*> started;
    for (const auto& run : runs) {
        if (run.job != nullptr) {
            started.push_back(run.job);
        }
        if (run.job != nullptr && !isToBeReplaced(app, *run.job, observed, out, run.shard)) {
            out.staying.push_back(run.job);
        }
        room -= run.hasFailed(observed) ? kShardsAtOnce : run.job != nullptr && !run.isDone();
    }
    if (room <= 0 || started.size() == runs.size() ||
        unfinishedMigration(observed, started) != nullptr || !migrationMayStart(app, observed)) {
        return;
    }
    const auto guard = runForNewJob(app, observed);
    for (const auto& run : runs) {
        if (guard && run.job == nullptr && room-- > 0) {
            out.objects.push_back(jobOf(app, retriesSoFar(app), *guard, run.shard).value());
        }
    }
}

TierIntents jobIntents(const ScalableApp& app, const Observed& observed) {
    TierIntents out;
    const auto guard = runForNewJob(app, observed);
    auto job = jobOf(app, retriesSoFar(app), guard.value_or(""));
    if (!job) {
        out.problem = invalidPatch(job.error().message);
        return out;
    }
    // The Jobs are the only record of which shards are migrated, and cannot be judged without the map.
    if (awaitsShardMap(app) && !observed.assumeServing) {
        out.staying = jobsOf(observed, kMigrationTier);
        return out;
    }
    out.staying = completed(observed);
    for (const auto* running : underWay(app, observed)) {
        out.staying.push_back(running);
    }
    if (!writesHere(app) || isDraining(app) || migrationHasArrived(app)) {
        return out;
    }
    const auto runs = shardRuns(app, observed);
    migrateShards(app, runs, observed, out);
    const auto* present = findChild(observed, "Job", migrationName(app));
    if (present == nullptr) {
        if (observed.assumeServing ||
            (guard && std::ranges::all_of(runs, &ShardRun::isDone) &&
             unfinishedMigration(observed) == nullptr && migrationMayStart(app, observed))) {
            out.objects.push_back(std::move(*job));
        }
    } else if (!isToBeReplaced(app, *present, observed, out)) {
        out.staying.push_back(present);
    }
    return out;
}

TierIntents migrationIntents(const ScalableApp& app, const Observed& observed) {
    auto out = jobIntents(app, observed);
    addGuardLogin(app, observed, out);
    recordVerdict(app, observed, out);
    return out;
}

void recoverMigration(const ScalableApp& app, const Observed& observed, api::AppStatus& out) {
    recoverGuard(app, observed, out);
    // As in a second region, the database has the result although there is no Job.
    if (returnsToMigratedRelease(app, observed)) {
        out.migration.edit().returnedTo = migrationName(app);
    }
}

// The command names one Job, because the others record which releases and shards are migrated. The
// cause for a shard has such a command already.
TierState stateWithRetryCommand(const ScalableApp& app, const Observed& observed) {
    auto out = migrationState(app, observed);
    if (out.cause && out.cause->reason == "MigrationFailed" && out.cause->part.empty()) {
        out.cause->detail +=
            "; to run it again: kubectl delete job -n " + app.namespace_ + " " + out.cause->subject;
    }
    return out;
}

bool migrationWanted(const ScalableApp& app) {
    return app.migration.has_value();
}

}  // namespace

Tier migrationTier() {
    return {
        .name = kMigrationTier,
        .condition = "Migrated",
        .pods = TierPods{.role = PodRole::Task, .logsRank = 3},
        .plansCandidate = true,
        .wanted = migrationWanted,
        .intents = migrationIntents,
        .state = stateWithRetryCommand,
        .recover = recoverMigration,
        .lingering = underWay,
        .remedies = {
            {"MigrationFailed",
             "fix the error in its log; to run it again unchanged, delete only the Job that "
             "the message names"},
            {kMigrationBlocked,
             "end the transaction that the message names, or after a deadlock wait for less "
             "traffic; then delete only the Job that it names"},
            {kMigrationBlocks,
             "change the migration so that it holds its locks for less time, raise "
             "`migration.guard.maxBlockSeconds`, or set `migration.guard.accept` to the image"},
            {kMigrationBreaksRelease,
             "first release code that works with the change; or run `kubectl scalableapp backup "
             "now $APP -n $NS` and `kubectl scalableapp maintenance on $APP -n $NS`, and then set "
             "`migration.guard.accept` to the image"}}};
}

}  // namespace plan
