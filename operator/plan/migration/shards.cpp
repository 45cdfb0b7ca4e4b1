#include "plan/migration/shards.h"

#include <algorithm>

#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/release.h"
#include "plan/database/names.h"
#include "plan/sharding/bindings.h"
#include "plan/sharding/clusters.h"
#include "plan/sharding/map.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

bool isSharded(const ScalableApp& app) {
    return app.database && app.database->sharding;
}

std::string directUrl(const ScalableApp& app, const Shard& shard) {
    return urlOf(app, databaseWriteName(forCluster(app, shard.cluster.value_or(0))),
                 shard.inApp ? "app" : shard.name, isShard(shard.name) ? "" : shard.name);
}

void set(const std::string& name, std::string value, std::vector<api::EnvVar>& out) {
    std::erase_if(out, [&](const api::EnvVar& one) { return one.name == name; });
    auto& added = out.emplace_back();
    added.name = name;
    added.value = std::move(value);
}

}  // namespace

bool ShardRun::isDone() const {
    return job != nullptr && endedAs(*job, "Complete") != nullptr;
}

bool ShardRun::hasFailed(const Observed& observed) const {
    return job != nullptr && !isDone() &&
           (isFinished(*job) || failedContainer(podsOfJob(*job, observed), false) != nullptr);
}

std::string shardJobName(const ScalableApp& app, int64_t shard) {
    const auto release = migrationName(app);
    return app.name + "-shard-" + std::to_string(shard) + release.substr(release.rfind('-'));
}

std::vector<ShardRun> shardRuns(const ScalableApp& app, const Observed& observed) {
    std::vector<ShardRun> out;
    if (!isSharded(app) || !app.migration->forEachShard || mayRollOut(app, observed)) {
        return out;
    }
    int64_t number = 0;
    for (const auto& one : shardMapOf(app.lastStatus)) {
        if (isShard(one.name) && one.cluster && !one.inApp) {
            const auto name = shardJobName(app, number);
            out.push_back({.shard = number, .name = name, .job = findChild(observed, "Job", name)});
        }
        ++number;
    }
    return out;
}

const Json* earlierMigration(const std::vector<ShardRun>& runs, const Observed& observed) {
    auto isOwn = [&](const Json& object, const char* uid) {
        return std::ranges::any_of(runs, [&](const ShardRun& run) {
            return run.job != nullptr &&
                   base::viewAt(*run.job, "/metadata/uid") == base::viewAt(object, uid);
        });
    };
    for (const auto* job : jobsOf(observed, kMigrationTier)) {
        if (!isFinished(*job) && !isOwn(*job, "/metadata/uid")) {
            return job;
        }
    }
    for (const auto* child : childrenOf(observed, kMigrationTier)) {
        if (base::viewAt(*child, "/kind") == "Pod" && isActivePod(*child) &&
            !isOwn(*child, "/metadata/ownerReferences/0/uid")) {
            return child;
        }
    }
    return nullptr;
}

std::vector<api::EnvVar> migrationEnvironment(const ScalableApp& app,
                                              std::optional<int64_t> shard) {
    auto out = app.migration->settings.env;
    if (!isSharded(app)) {
        return out;
    }
    for (const auto& one : shardMapOf(app.lastStatus)) {
        if (shard && one.name == shardName(*shard)) {
            set("DATABASE_URL", directUrl(app, one), out);
            set("DATABASE_DIRECT_URL", directUrl(app, one), out);
            set("DATABASE_SHARD", std::to_string(*shard), out);
        } else if (isShard(one.name) ? !app.migration->forEachShard : isRouted(app, one.name)) {
            set(variableOf(one.name, "URL"), directUrl(app, one), out);
        }
    }
    return out;
}

}  // namespace plan
