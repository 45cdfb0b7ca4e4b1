#include "plan/database/sharding/clusters.h"

#include <algorithm>

#include "plan/common/children.h"
#include "plan/database/names.h"
#include "plan/database/pods.h"
#include "plan/database/sharding/map.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

const Json* membersOf(const ScalableApp& app, int64_t cluster, const Observed& observed) {
    return findChild(observed, "StatefulSet", databaseName(app, cluster));
}

}  // namespace

Cluster plannedCluster(const ScalableApp& app, int64_t number, const Observed& observed) {
    auto out = clusterOf(app, number);
    if (number == 0 || !out.spec.restore) {
        return out;
    }
    const auto* members = membersOf(app, number, observed);
    const auto& map = app.status.sharding->shards;
    const bool hadData = std::ranges::contains(map, std::optional(number), &Shard::cluster);
    if (!(members == nullptr ? hadData || map.empty() : isRestoredBy(*members))) {
        out.spec.restore.reset();
    }
    return out;
}

std::set<int64_t> furtherClusters(const ScalableApp& app, const Observed& observed) {
    const auto& before = *app.status.sharding;
    const auto& map = before.shards;
    // In a restore, the other clusters are not created until the restored cluster 0 has reported
    // where the shards are (`map`). Only that map tells which clusters have a backup to restore.
    const bool waits = map.empty() && app.database->restore && !observed.assumeServing;
    std::set<int64_t> out;
    for (int64_t number = 1; number < api::kMostClusters; ++number) {
        if ((number < app.database->sharding->clusters && !waits) ||
            (before.hasCluster(number) && !before.cluster(number).empty) ||
            (map.empty() && membersOf(app, number, observed) != nullptr) ||
            std::ranges::contains(map, std::optional(number), &Shard::cluster)) {
            out.insert(number);
        }
    }
    return out;
}

}  // namespace plan
