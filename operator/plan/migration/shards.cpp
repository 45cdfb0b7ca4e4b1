#include "plan/migration/shards.h"

#include <algorithm>

#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/database/sharding/bindings.h"
#include "plan/release/migrated.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

bool isSharded(const ScalableApp& app) {
    return app.database && app.database->sharding;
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

bool awaitsShardMap(const ScalableApp& app) {
    return isSharded(app) && app.status.sharding->shards.empty();
}

std::vector<ShardRun> shardRuns(const ScalableApp& app, const Observed& observed) {
    std::vector<ShardRun> out;
    if (!isSharded(app) || !app.migration->forEachShard || mayRollOut(app, observed)) {
        return out;
    }
    int64_t number = 0;
    for (const auto& one : app.status.sharding->shards) {
        if (isShard(one.name) && one.cluster && !one.inApp) {
            const auto name = shardJobName(app, number);
            out.push_back({.shard = number, .name = name, .job = findChild(observed, "Job", name)});
        }
        ++number;
    }
    return out;
}

std::vector<api::EnvVar> migrationEnvironment(const ScalableApp& app,
                                              std::optional<int64_t> shard) {
    auto out = app.migration->settings.env;
    addDirectUrls(app, shard, !app.migration->forEachShard, out);
    return out;
}

}  // namespace plan
