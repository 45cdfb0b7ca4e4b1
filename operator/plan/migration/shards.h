// The migration of a sharded database. Each shard has a Job of its own, so a failure resumes there.
// The release's own Job runs last, for `app`, and its end lets the release go on.
//
//   for (const auto& run : plan::shardRuns(app, observed)) { if (!run.isDone()) { ... } }
//
// Thread safety: pure functions; a run refers to `observed`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kShardRole = "shard";

struct ShardRun {
    int64_t shard = 0;
    std::string name;                 // of its Job
    const base::Json* job = nullptr;  // null: it has not started

    bool isDone() const;
    bool hasFailed(const Observed& observed) const;
};

std::string shardJobName(const api::ScalableApp& app, int64_t shard);

// The database is sharded, and the mover has not reported where the shards are.
bool awaitsShardMap(const api::ScalableApp& app);

// Without the names that still lead to `app`. None once the release is migrated.
std::vector<ShardRun> shardRuns(const api::ScalableApp& app, const Observed& observed);

// `migration.env` with direct URLs, because migrations need session state. Empty `shard`: `app`.
std::vector<api::EnvVar> migrationEnvironment(const api::ScalableApp& app,
                                              std::optional<int64_t> shard);

}  // namespace plan
