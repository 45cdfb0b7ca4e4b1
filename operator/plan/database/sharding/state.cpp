#include "plan/database/sharding/state.h"

#include <algorithm>

#include "api/condition.h"
#include "plan/backup/repository.h"
#include "plan/common/lost_status.h"
#include "plan/common/requeue.h"
#include "plan/database/sets.h"
#include "plan/database/sharding/bindings.h"
#include "plan/database/sharding/clusters.h"
#include "plan/database/sharding/mover.h"
#include "plan/database/sharding/pools.h"
#include "plan/database/sharding/progress.h"
#include "plan/database/sharding/type_changes.h"
#include "plan/database/state.h"
#include "plan/pooler/binding.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using std::to_string;
using namespace std::chrono_literals;

std::string clusterLabel(int64_t cluster) {
    return "cluster " + to_string(cluster);
}

std::vector<std::string> namesOn(const ShardMap& map, int64_t cluster) {
    std::vector<std::string> out;
    for (const auto& one : map) {
        if (one.cluster == cluster) {
            out.push_back(one.name);
        }
    }
    return out;
}

// Merges a cluster's condition into the one condition for all further clusters, which names the
// first cluster that fails.
void join(const char* type, int64_t cluster, ExtraCondition own, TierState& out) {
    own.type = type;
    own.message =
        own.value ? "in every further cluster" : clusterLabel(cluster) + ": " + own.message;
    const auto found = std::ranges::find(out.conditions, own.type, &ExtraCondition::type);
    if (found == out.conditions.end()) {
        out.conditions.push_back(std::move(own));
    } else if (!own.value && (found->value || (found->unknown && !own.unknown))) {
        *found = std::move(own);
    }
}

void followTiming(const TierState& part, TierState& out) {
    sooner(out.requeueAfter, part.requeueAfter);
    sooner(out.pollEvery, part.pollEvery);
    out.hasOwnTimeout = out.hasOwnTimeout || part.hasOwnTimeout;
}

Json reportBackups(const Cluster& cluster, const Observed& observed, TierState& out) {
    auto state = backupState(cluster, observed);
    join(kShardsBackedUp, cluster.number,
         {.type = "",
          .value = state.serving,
          .reason = state.serving ? "Serving"
                    : state.cause ? state.cause->reason
                                  : state.doing,
          .message = state.cause ? state.cause->text("backup") : state.progress,
          .unknown = !state.serving && !state.cause},
         out);
    for (const auto& condition : state.conditions) {
        join(kShardsBackedUp, cluster.number, condition, out);
    }
    // Only these warnings are copied, because the others would repeat those of cluster 0.
    std::ranges::copy_if(state.warnings, std::back_inserter(out.warnings), [](const Warning& one) {
        return one.reason == "VolumeAlmostFull" || one.reason == "SoundBackupKept" ||
               one.reason == "ExpiryFailed";
    });
    followTiming(state, out);
    return std::move(state.summary);
}

void reportMembers(int64_t number, const TierState& state, TierState& out) {
    out.sets.insert(out.sets.end(), state.sets.begin(), state.sets.end());
    out.operations.insert(out.operations.end(), state.operations.begin(), state.operations.end());
    out.events.insert(out.events.end(), state.events.begin(), state.events.end());
    out.warnings.insert(out.warnings.end(), state.warnings.begin(), state.warnings.end());
    for (const auto& condition : state.conditions) {
        join(kShardsReplicated, number, condition, out);
    }
    // A missing backup is left out, because the database tier already reports it.
    if (out.singlePoints.empty() && !state.singlePoints.empty() &&
        state.singlePoints.front().what != "no backup") {
        const auto& point = state.singlePoints.front();
        out.singlePoints.push_back(
            {kShardingTier, clusterLabel(number) + ": " + point.what, point.why});
    }
    if (state.cause && (!out.cause || (out.cause->starting && !state.cause->starting))) {
        out.cause = state.cause;
        out.cause->part = clusterLabel(number);
    }
    if (!state.settled && out.doing.empty()) {
        out.doing = state.doing.empty() ? "WaitingForPods" : state.doing;
        out.progress = clusterLabel(number) + ": " + state.progress;
    }
    followTiming(state, out);
}

// Whether a cluster is known to have no data. A cluster that has never had a primary counts as
// empty, although it cannot confirm that to the mover.
bool isEmpty(const Cluster& db, const TierState& state, const MoverReport& report,
             const Observed& observed) {
    const int64_t number = db.number;
    const auto& empty = report.tag.empty;
    return report.current && namesOn(report.map, number).empty() &&
           !(report.tag.move && report.tag.move->to == number) &&
           (std::ranges::find(empty, number) != empty.end() ||
            (!state.summary.contains("timeline") &&
             !anyPredates(observeSet(databaseSet(db), observed).claims, db.app)));
}

// Adds each cluster to the summary. Returns the shards and databases that accept no writes.
std::vector<std::string> reportClusters(const ScalableApp& app, const Observed& observed,
                                        const MoverReport& report, TierState& out) {
    std::vector<std::string> unavailable;
    auto numbers = furtherClusters(app, observed);
    numbers.insert(0);
    for (const int64_t number : numbers) {
        const auto cluster = plannedCluster(app, number, observed);
        const auto state = databaseState(cluster, observed);
        Json item{{"number", number},
                  {"name", cluster.name()},
                  {"ready", state.serving && state.settled}};
        if (!state.serving) {
            std::ranges::copy(namesOn(report.map, number), std::back_inserter(unavailable));
        }
        if (number != 0) {
            reportMembers(number, state, out);
            item["database"] = state.summary;
        }
        if (number != 0 && takesBackups(app)) {
            item["backup"] = reportBackups(cluster, observed, out);
        }
        if (number >= app.database->sharding->clusters &&
            isEmpty(cluster, state, report, observed)) {
            item["empty"] = true;
        }
        out.summary["clusters"].push_back(std::move(item));
    }
    return unavailable;
}

void reportPools(const api::Database& database, const ShardMap& map, TierState& out) {
    const auto pools = shardPools(database, map);
    out.summary["appPoolSize"] = pools.app;
    for (auto& cluster : out.summary["clusters"]) {
        const auto found = pools.byCluster.find(base::intAt(cluster, "/number").value_or(0));
        if (found != pools.byCluster.end()) {
            cluster["poolSize"] = found->second;
        }
    }
}

void reportUnavailable(const std::vector<std::string>& names, TierState& out) {
    const auto text = "no writes to " + someNames(names);
    out.serving = false;
    out.progress = text + (out.progress.empty() ? "" : "; " + out.progress);
    out.doing = out.doing.empty() ? "WaitingForPrimary" : out.doing;
    if (out.cause) {
        out.cause->detail = text + (out.cause->detail.empty() ? "" : "; " + out.cause->detail);
    }
}

void warnOfBackups(const ScalableApp& app, TierState& out) {
    const auto now = std::ranges::find(out.conditions, kShardsBackedUp, &ExtraCondition::type);
    const auto* before = api::findCondition(app.conditions, kShardsBackedUp);
    if (now != out.conditions.end() && !now->value && !now->unknown &&
        (before == nullptr || before->reason != now->reason)) {
        out.events.push_back(
            {.warning = true, .reason = now->reason, .action = "Backup", .note = now->message});
    }
}

// Makes a migration wait until the stored status shows that the mover holds still for it. The
// migration gets its addresses from that status, which must be newer than the last move.
void holdMigration(const ScalableApp& app, const MoverReport& report, TierState& out) {
    const auto& hold = report.settings.hold;
    const bool held = !hold.empty() && report.routed && report.tag.held == hold;
    if (held) {
        out.summary["heldFor"] = hold;
    }
    out.preparing = !held || app.remembered.sharding.heldFor != hold;
}

}  // namespace

TierState shardingState(const ScalableApp& app, const Observed& observed) {
    const auto report = moverReport(app, observed);
    const auto& sharding = *app.database->sharding;
    TierState out;
    auto unavailable = reportClusters(app, observed, report, out);
    reportShards(app, report, observed.now, out);
    warnOfBackups(app, out);
    holdMigration(app, report, out);
    if (splitGoesFirst(app, observed)) {
        out.summary["migrationWaits"] = true;
    }
    reportTypeChanges(app, report.tag.typeChanges, observed.now, out);
    const auto shards = to_string(sharding.logicalShards) + " shards";
    const auto clusters = out.summary["clusters"].size();
    out.summary["summary"] =
        shards + " on " + to_string(clusters) + (clusters == 1 ? " cluster" : " clusters");
    out.summary["bound"] = shardsAreBound(app) || report.routed;
    if (report.routed || app.remembered.sharding.named) {
        out.summary["named"] = true;
    }
    out.serving = out.summary.contains("named");
    for (const auto& one : report.map) {
        if (!one.cluster && out.serving) {
            unavailable.push_back(one.name);
        }
    }
    if (!unavailable.empty()) {
        reportUnavailable(unavailable, out);
    } else if (out.doing.empty() && (!out.serving || !shardsAreBound(app))) {
        out.doing = "CreatingShards";
        out.progress = out.conditions.back().message;
    }
    reportPools(*app.database, report.map, out);
    if (auto problem = crowdedCluster(*app.database, report.map); problem && out.doing.empty()) {
        out.cause = std::move(problem);
        out.doing = "CreatingShards";
    }
    out.settled = out.doing.empty();
    if (out.settled) {
        out.progress = base::textAt(out.summary, "/summary");
    }
    if (!out.settled || !report.current || out.summary.contains("move")) {
        sooner(out.pollEvery, 1s);
    }
    // Reconcile again after a change, because the mover's settings and the bindings come from the
    // stored status.
    if (!base::sameJson(app.remembered.sharding.summary, out.summary)) {
        sooner(out.requeueAfter, 1s);
    }
    return out;
}

}  // namespace plan
