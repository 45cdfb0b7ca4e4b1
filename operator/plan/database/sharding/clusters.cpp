#include "plan/database/sharding/clusters.h"

#include <algorithm>

#include "plan/backup/repository.h"
#include "plan/common/children.h"
#include "plan/database/names.h"
#include "plan/database/pods.h"
#include "plan/database/sharding/map.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

const Json* membersOf(const ScalableApp& cluster, const Observed& observed) {
    return findChild(observed, "StatefulSet", databaseName(cluster));
}

const Tier& tierNamed(std::string_view name) {
    return *std::ranges::find_if(tiers(), [&](const Tier& tier) { return tier.name == name; });
}

}  // namespace

const Tier& tierOfMembers() {
    return tierNamed(kDatabaseTier);
}

const Tier& tierOfBackups() {
    return tierNamed(kBackupTier);
}

const Json* clusterStatus(const Json& status, int64_t number) {
    for (const auto& item : base::arrayAt(status, "/sharding/clusters")) {
        if (base::intAt(item, "/number") == number) {
            return &item;
        }
    }
    return nullptr;
}

ScalableApp forCluster(ScalableApp app, int64_t number) {
    if (number == 0) {
        return app;
    }
    auto& database = *app.database;
    database.cluster = number;
    if (database.sharding) {
        database.replicas = database.sharding->replicas.value_or(database.replicas);
    }
    database.objects.roles.clear();  // they are logins to `app`
    if (database.backup) {  // the user's query is about tables in `app`, which is empty here
        database.backup->rehearsal.query = api::Backup().rehearsal.query;
    }
    const auto* item = clusterStatus(app.lastStatus, number);
    const Json own = item == nullptr ? Json::object() : *item;
    for (const char* part : {"database", "backup"}) {
        app.lastStatus[part] = own.value(part, Json::object());
    }
    return app;
}

ScalableApp forPlanning(const ScalableApp& app, int64_t number, const Observed& observed) {
    auto out = forCluster(app, number);
    if (!app.database || !app.database->restore) {
        return out;
    }
    const auto* members = membersOf(out, observed);
    const auto map = shardMapOf(app.lastStatus);
    const bool hadData =
        std::ranges::any_of(map, [&](const Shard& one) { return one.cluster == number; });
    if (!(members == nullptr ? hadData || map.empty() : isRestoredBy(*members))) {
        out.database->restore.reset();
    }
    return out;
}

std::set<int64_t> furtherClusters(const ScalableApp& app, const Observed& observed) {
    const auto map = shardMapOf(app.lastStatus);
    // Only the restored cluster 0 can say which of the others have a backup to restore.
    const bool waits = map.empty() && app.database->restore && !observed.assumeServing;
    std::set<int64_t> out;
    for (int64_t number = 1; number < api::kMostClusters; ++number) {
        const auto* before = clusterStatus(app.lastStatus, number);
        if ((number < app.database->sharding->clusters && !waits) ||
            (before != nullptr && !before->contains("empty")) ||
            (map.empty() && membersOf(forCluster(app, number), observed) != nullptr) ||
            std::ranges::any_of(map, [&](const Shard& one) { return one.cluster == number; })) {
            out.insert(number);
        }
    }
    return out;
}

}  // namespace plan
