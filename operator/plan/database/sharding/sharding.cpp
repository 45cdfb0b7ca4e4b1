#include "plan/database/sharding/sharding.h"

#include <utility>

#include "plan/backup/repository.h"
#include "plan/common/children.h"
#include "plan/common/merge.h"
#include "plan/database/database.h"
#include "plan/database/names.h"
#include "plan/database/observed.h"
#include "plan/database/sharding/bindings.h"
#include "plan/database/sharding/clusters.h"
#include "plan/database/sharding/progress.h"
#include "plan/database/sharding/state.h"
#include "plan/database/sharding/type_changes.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using Series = std::map<std::string, double>;

bool shardingWanted(const ScalableApp& app) {
    return app.database && app.database->sharding;
}

// Adds a cluster's intents without its Secrets, because all clusters use the Secrets of cluster 0.
void addCluster(TierIntents part, TierIntents& out) {
    part.secrets.clear();
    mergeIntents(std::move(part), out);
}

// Returns the Services with Patroni's records of each further cluster. As for cluster 0, they stay
// as long as the cluster's PVCs do.
std::vector<const Json*> shardingLingering(const ScalableApp& app, const Observed& observed) {
    std::vector<const Json*> out;
    if (childrenOf(observed, kShardingTier).empty()) {
        return out;
    }
    for (int64_t number = 1; number < api::kMostClusters; ++number) {
        append(notesAboutData(app, number, observed), out);
    }
    return out;
}

TierIntents shardingIntents(const ScalableApp& app, const Observed& observed) {
    TierIntents out;
    out.staying = shardingLingering(app, observed);
    out.patches = rolloutsForTypeChanges(app, observed);
    for (const int64_t number : furtherClusters(app, observed)) {
        const auto db = plannedCluster(app, number, observed);
        addCluster(clusterIntents(db, observed), out);
        if (takesBackups(app)) {
            addCluster(backupIntents(db, observed), out);
        }
    }
    return out;
}

// Cluster 0 is polled too, for the mover's report. The database tier shares these polls by their
// ids.
std::vector<PodRequest> polls(const ScalableApp& app, const Observed& observed) {
    auto out = databasePolls(clusterOf(app), observed);
    for (const int64_t number : furtherClusters(app, observed)) {
        const auto db = clusterOf(app, number);
        append(databasePolls(db, observed), out);
        if (takesBackups(app)) {
            append(backupPolls(db, observed), out);
        }
    }
    return out;
}

std::optional<Hop> shardingHop(const HopEvidence& seen) {
    if (base::at(seen.app, "/status/sharding") == nullptr) {
        return std::nullopt;
    }
    const auto* ready = api::findCondition(seen.conditions, kShardsCondition);
    return Hop{.name = "shards",
               .detail = base::textAt(seen.app, "/status/sharding/summary"),
               .works = ready != nullptr && ready->status == api::kTrue};
}

Series byShard(const Json& status, const char* field, double factor = 1) {
    Series out;
    for (const auto& item : base::arrayAt(status, "/sharding/shards")) {
        if (const auto value = base::intAt(item, field)) {
            out[base::textAt(item, "/name")] = static_cast<double>(*value) * factor;
        }
    }
    return out;
}

Series lastPause(const Json& status) {
    const auto pause = base::intAt(status, "/sharding/lastMove/pauseMilliseconds");
    return pause ? Series{{"", static_cast<double>(*pause) / 1000}} : Series{};
}

std::vector<StatusMetric> statusMetrics() {
    return {{"scalableapp_shard_cluster", "The number of the cluster that has the shard.", "shard",
             [](const Json& status) { return byShard(status, "/cluster"); }},
            {"scalableapp_shard_target_cluster",
             "The cluster that the shard has to move to; absent if it stays.", "shard",
             [](const Json& status) { return byShard(status, "/target"); }},
            {"scalableapp_shard_size_bytes", "The size of the shard, within 5 percent.", "shard",
             [](const Json& status) { return byShard(status, "/sizeMiB", 0x1p20); }},
            {"scalableapp_shard_transactions_per_second",
             "Transactions of the shard on its primary, within 25 percent.", "shard",
             [](const Json& status) { return byShard(status, "/transactionsPerSecond"); }},
            {"scalableapp_shard_last_pause_seconds",
             "How long the last move paused the clients of its shard.", "", lastPause}};
}

std::vector<TierRow> shardingRows(const base::Json& app) {
    return rowsOfSets(app, kShardingTier, [](const std::string& id) -> TierRow {
        const auto number = id.empty() ? id : id.substr(1);
        return {.title = "Cluster " + number,
                .engine = "PostgreSQL",
                .set = id,
                .hasPrimary = true,
                .cluster = number};
    });
}

}  // namespace

Tier shardingTier() {
    return {
        .name = kShardingTier,
        .condition = kShardsCondition,
        .pods =
            TierPods{
                .role = PodRole::Server, .statefulSets = true, .logsRank = 12, .restartRank = 4},
        .diagram = TierDiagram{.rank = 7, .after = {"pooler", "web"}, .rows = shardingRows},
        .field = "database.sharding",
        .alsoSets = {kPlacedCondition, kShardsReplicated, kShardsBackedUp},
        .wanted = shardingWanted,
        .intents = shardingIntents,
        .state = shardingState,
        .recover = recoverShardBindings,
        .lingering = shardingLingering,
        .hop = shardingHop,
        .probePort = "patroni",
        .polls = polls,
        .conditionMetrics = {{kShardsCondition, "scalableapp_shards_ready",
                              "1 while every shard accepts writes."},
                             {kPlacedCondition, "scalableapp_shards_placed",
                              "1 while every shard is on its cluster, and no old copy is left."},
                             {kShardsBackedUp, "scalableapp_shards_backed_up",
                              "1 while the backups of every further cluster work."}},
        .statusMetrics = statusMetrics(),
        .bindings = shardBindings,
        .remedies = {
            {"MoveBlocked", "correct what the message names; the moves then go on by themselves"},
            {"AwaitingSplit", "see what it needs: kubectl scalableapp shards check $APP -n $NS"},
            {"CopyKept", "to drop it: kubectl scalableapp shards discard $APP -n $NS"},
            {"MovesPaused", "set `database.sharding.paused` to false"},
            {"MoverSilent",
             "if the database has a primary: kubectl scalableapp restart $APP -n $NS --tier "
             "database"}}};
}

}  // namespace plan
