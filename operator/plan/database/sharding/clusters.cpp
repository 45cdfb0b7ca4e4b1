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

const Json* clusterStatus(const Json& status, int64_t number) {
    for (const auto& item : base::arrayAt(status, "/sharding/clusters")) {
        if (base::intAt(item, "/number") == number) {
            return &item;
        }
    }
    return nullptr;
}

Cluster plannedCluster(const ScalableApp& app, int64_t number, const Observed& observed) {
    auto out = clusterOf(app, number);
    if (number == 0 || !out.spec.restore) {
        return out;
    }
    const auto* members = membersOf(app, number, observed);
    const auto& map = app.remembered.sharding.map;
    const bool hadData =
        std::ranges::any_of(map, [&](const Shard& one) { return one.cluster == number; });
    if (!(members == nullptr ? hadData || map.empty() : isRestoredBy(*members))) {
        out.spec.restore.reset();
    }
    return out;
}

std::set<int64_t> furtherClusters(const ScalableApp& app, const Observed& observed) {
    const auto& map = app.remembered.sharding.map;
    // A restore waits for the shard map, because only the restored cluster 0 knows which other
    // clusters have a backup to restore.
    const bool waits = map.empty() && app.database->restore && !observed.assumeServing;
    std::set<int64_t> out;
    for (int64_t number = 1; number < api::kMostClusters; ++number) {
        const auto& before = app.remembered.cluster(number);
        if ((number < app.database->sharding->clusters && !waits) ||
            (before.listed && !before.empty) ||
            (map.empty() && membersOf(app, number, observed) != nullptr) ||
            std::ranges::any_of(map, [&](const Shard& one) { return one.cluster == number; })) {
            out.insert(number);
        }
    }
    return out;
}

}  // namespace plan
