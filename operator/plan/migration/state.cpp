#include "plan/migration/state.h"

#include <algorithm>

#include "api/condition.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/log_excerpt.h"
#include "plan/common/maintenance.h"
#include "plan/common/region.h"
#include "plan/database/bundle.h"
#include "plan/database/sharding/bindings.h"
#include "plan/migration/guard_state.h"
#include "plan/migration/retry.h"
#include "plan/migration/shards.h"
#include "plan/release/migrated.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;

// The lines outlive the pod, and the Job while it is replaced for a retry.
std::vector<std::string> keptLogLines(const ScalableApp& app) {
    const auto& before = *app.status.migration;
    return before.job == migrationName(app) ? before.lastLogLines : std::vector<std::string>();
}

std::string waitsFor(const ScalableApp& app, const Json& earlier) {
    auto name = textAt(earlier, "/metadata/name");
    return textAt(earlier, "/kind") == "Pod"
               ? "waits for pod " + name + " of an earlier migration to end"
               : "waits for the earlier migration " + name +
                     " to end; to stop that one: kubectl delete job -n " + app.namespace_ + " " +
                     name;
}

bool lacksConnectionSlot(const std::string& line) {
    return line.find("too many clients already") != std::string::npos ||
           line.find("remaining connection slots are reserved") != std::string::npos;
}

// `job` or its program has failed.
void tellFailure(const ScalableApp& app, const Json& job, const Observed& observed,
                 TierState& out) {
    auto pods = podsOfJob(job, observed);
    const auto* failed = endedAs(job, "Failed");
    auto lines = pods.empty() ? keptLogLines(app) : lastLogLines(app, pods);
    out.summary.migration.edit().lastLogLines = lines;
    std::string end = ranOutOfTime(job, pods)
                          ? "it took longer than `migration.timeoutSeconds` (" +
                                std::to_string(app.migration->timeoutSeconds) + ")"
                          : exitOf(pods);
    if (end.empty() && failed != nullptr) {
        end = textAt(*failed, "/message");
    }
    end += lines.empty() ? "" : ": " + mostTellingLine(lines);
    if (std::ranges::any_of(lines, lacksConnectionSlot)) {
        end += std::string("; the database had no free connection slot: ") + kMoreConnectionsRemedy;
    }
    const auto guard = guardRecordOf(app);
    if (awaitsVerdict(guard, job)) {
        out.progress = "has failed, and waits for the guard to say whether it was stopped: " + end;
        return;
    }
    const auto* stop = stopOf(guard, job);
    if (retryTime(app, job, observed)) {
        auto retry = retriesBefore(job).value_or(0) + 1;
        out.summary.migration.edit().retries = retry;
        const auto again = " and will run again (retry " + std::to_string(retry) + " of " +
                           std::to_string(kMaxMigrationRetries) + "): ";
        out.doing = stop == nullptr ? "WaitingForServers" : "RetryingMigration";
        out.progress = stop == nullptr ? "failed while a server was unavailable" + again + end
                                       : "was stopped by the guard" + again + stop->message;
        return;
    }
    auto name = textAt(job, "/metadata/name");
    std::string log = pods.empty() ? "its pod is gone, see `status.migration.lastLogLines`"
                                   : "its log: kubectl logs -n " + app.namespace_ + " job/" + name +
                                         " --all-containers";
    const auto* program = failedContainer(pods, false);
    out.cause = Cause{.reason = "MigrationFailed",
                      .subject = name,
                      .detail = end + "; the release goes no further, " + log,
                      .since = failed != nullptr ? textAt(*failed, "/lastTransitionTime")
                                                 : textAt(*program, "/state/terminated/finishedAt"),
                      .needsHelp = true};
    explainByGuard(app, guard, job, *out.cause);
}

void tellProgress(const ScalableApp& app, const Json& job, const Observed& observed,
                  TierState& out) {
    out.summary.migration.edit().retries = retriesBefore(job).value_or(0);
    out.doing = "Migrating";
    out.progress = "runs for " + app.web.image;
    if (endedAs(job, "Complete") != nullptr) {
        out.serving = true;
        out.settled = true;
        out.doing.clear();
        out.progress = "done for " + app.web.image;
        out.summary.migration.edit().lastLogLines.clear();
    } else if (endedAs(job, "Failed") != nullptr ||
               failedContainer(podsOfJob(job, observed), false) != nullptr) {
        // The Job says so only when the sidecars have ended, too.
        tellFailure(app, job, observed, out);
    } else {
        out.cause = whyNotStarted(job, observed);
        out.hasOwnTimeout = !out.cause;
    }
}

// False: no shard's Job is running or has failed.
bool tellOfShards(const ScalableApp& app, const Observed& observed, TierState& out) {
    const auto runs = shardRuns(app, observed);
    if (runs.empty()) {
        return false;
    }
    const auto done = std::to_string(std::ranges::count_if(runs, &ShardRun::isDone)) + "/" +
                      std::to_string(runs.size());
    out.summary.migration.edit().shards = done;
    auto told =
        std::ranges::find_if(runs, [&](const auto& run) { return run.hasFailed(observed); });
    if (told == runs.end()) {
        told = std::ranges::find_if(
            runs, [](const ShardRun& run) { return run.job != nullptr && !run.isDone(); });
    }
    if (told == runs.end()) {
        return false;
    }
    tellProgress(app, *told->job, observed, out);
    out.summary.migration.edit().retries =
        std::max(out.summary.migration->retries, retriesSoFar(app));
    out.progress = shardName(told->shard) + " " + out.progress + "; " + done + " shards are done";
    if (out.cause) {
        out.cause->part = shardName(told->shard);
    }
    if (out.cause && told->hasFailed(observed)) {
        out.cause->detail +=
            "; to resume there: kubectl delete job -n " + app.namespace_ + " " + told->name;
    }
    return true;
}

void tellOfRelease(const ScalableApp& app, const Observed& observed, TierState& out) {
    if (migrationHasArrived(app)) {
        out.serving = true;
        out.settled = true;
        out.progress = "done for " + app.web.image;
        out.summary.migration.edit().lastLogLines.clear();
    } else if (!writesHere(app)) {
        out.doing = "WaitingForPrimaryRegion";
        out.progress = "waits for the primary region to migrate for " + app.web.image;
    } else if (const auto* job = findChild(observed, "Job", migrationName(app))) {
        tellProgress(app, *job, observed, out);
    } else if (const auto* earlier = unfinishedMigration(observed)) {
        out.doing = "WaitingForEarlierMigration";
        out.progress = waitsFor(app, *earlier);
        out.hasOwnTimeout = textAt(*earlier, "/kind") == "Job";
    } else if (app.status.sharding->migrationWaits) {
        out.doing = "WaitingForSplit";
        out.progress =
            "waits for the split of the database to end; to migrate first, set "
            "`database.sharding.paused`";
    } else if (app.hold.awaitsStop) {
        out.doing = "StoppingRelease";
        out.progress = "waits until the previous release has stopped";
    } else if (!maintenanceWaitsFor(app, observed).empty()) {
        out.doing = "EnteringMaintenance";
        out.progress = "waits until the maintenance is in force";
    } else {
        const auto& moving = app.status.sharding->move->name;
        out.doing = "WaitingForServers";
        out.progress = moving.empty() ? "waits for the servers that the application is bound to"
                                      : "waits for the move of " + moving;
    }
}

}  // namespace

TierState migrationState(const ScalableApp& app, const Observed& observed) {
    TierState out;
    out.summary.migration = api::MigrationStatus{
        .job = migrationName(app), .retries = retriesSoFar(app), .lastLogLines = keptLogLines(app)};
    if (!tellOfShards(app, observed, out)) {
        tellOfRelease(app, observed, out);
    }
    reportMigrationGuard(app, observed, out);
    const auto* before = api::findCondition(app.status.conditions, "Migrated");
    if (out.serving && before != nullptr && before->status != api::kTrue) {
        out.events.push_back(
            {.reason = "Migrated", .action = "Release", .note = "migration: " + out.progress});
    }
    return out;
}

}  // namespace plan
