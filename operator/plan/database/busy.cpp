#include "plan/database/busy.h"

#include <algorithm>
#include <vector>

#include "plan/common/region.h"
#include "plan/database/bundle.h"
#include "plan/database/import.h"
#include "plan/database/upgrade.h"
#include "plan/release/migrated.h"
#include "plan/stateful/operation.h"

namespace plan {
namespace {

std::vector<Work> awaitedBy(Work wanted) {
    using enum Work;
    switch (wanted) {
        case Upgrade:  // it stops the cluster, and pg_upgrade keeps no replication slot
            return {Import, Restore, Move, Split, Handover, Migration};
        case Split:
        case Move:  // logical replication copies no change of the schema
            return {Upgrade, Restore, Handover, Migration};
        case Cutover:  // it closes the source, which a migration and held pods still use
            return {Upgrade, Migration, Release};
        case Handover:
            return {Upgrade, Import, Restore, Move, Migration};
        case Migration:  // an import copies again after it, and a split may need it to go on
            return {Upgrade, Cutover, Restore, Move, Handover};
        case Release:  // only its migration waits
        case Import:
        case Restore:  // they create the cluster, so nothing is under way before them
            break;
    }
    return {};
}

std::string shardInMotion(const Cluster& db, const Observed& observed) {
    const auto tags = primaryTags(clusterOf(db.app), observed);
    if (!tags || !tags->shards) {
        return db.app.remembered.sharding.moving;
    }
    constexpr size_t kLongestShard = 63;
    return tags->shards->move ? lineOf(tags->shards->move->name, kLongestShard) : "";
}

// A major upgrade converts only cluster 0, so it also waits for the shards that have yet to return.
std::string shardElsewhere(const Cluster& db) {
    const auto& map = db.app.remembered.sharding.map;
    const auto found = std::ranges::find_if(
        map, [](const api::Shard& one) { return one.cluster.value_or(0) != 0; });
    return found == map.end() ? "" : found->name;
}

// Empty: it is not under way.
std::string underWay(Work work, const Cluster& db, const Observed& observed, Work wanted) {
    using enum Work;
    const auto& app = db.app;
    const auto recorded = recordedOperation(app, db.name());
    const std::string running = recorded && recorded->running() ? recorded->kind : "";
    switch (work) {
        case Upgrade:
            return running == kMajorUpgrade ? "the major upgrade" : "";
        case Split:
            return isSplitting(app) ? "the split" : "";
        case Move: {
            auto shard = db.spec.sharding ? shardInMotion(db, observed) : "";
            shard = shard.empty() && wanted == Upgrade ? shardElsewhere(db) : shard;
            return shard.empty() ? "" : "the move of " + shard;
        }
        case Import:
            return usesImportSource(app) ? "the import" : "";
        case Cutover:
            return running == kCutover || running == kCancelImport ? "the end of the import" : "";
        case Restore:
            return db.spec.restore && db.remembered.database.timeline == 0 ? "the restore" : "";
        case Handover:
            return isDraining(app) || app.remembered.region.handingOver ? "the handover" : "";
        case Release:
            return previousReleaseServes(app)
                       ? "the release of " + app.candidate().web.image +
                             ", which keeps the pods on the source until it is rolled out or "
                             "rolled back,"
                       : "";
        case Migration: {
            const auto* migration = unfinishedMigration(observed);
            return migration == nullptr
                       ? ""
                       : "the migration " + base::textAt(*migration, "/metadata/name");
        }
    }
    return "";
}

}  // namespace

bool isSplitting(const api::ScalableApp& app) {
    const auto& sharding = app.remembered.sharding;
    return std::ranges::any_of(sharding.map, &api::Shard::inApp) &&
           std::ranges::any_of(sharding.map, [](const api::Shard& one) {
               return one.name.starts_with(kShardPrefix) && one.cluster && !one.inApp;
           });
}

std::optional<Busy> busyWith(const Cluster& db, const Observed& observed, Work wanted) {
    for (const Work work : awaitedBy(wanted)) {
        if (auto what = underWay(work, db, observed, wanted); !what.empty()) {
            return Busy{.work = work, .what = std::move(what)};
        }
    }
    return std::nullopt;
}

}  // namespace plan
