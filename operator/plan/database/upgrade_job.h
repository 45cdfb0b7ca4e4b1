// The two Jobs of a major upgrade (operator/patroni/upgrade). Their pods are members without Patroni,
// in the new image, with the old image's programs copied in.
//
//   auto job = plan::upgradeJob(db, observed, operation, UpgradeJob::Check);
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"
#include "plan/database/cluster.h"
#include "plan/stateful/operation.h"

namespace plan {

// A parameter of the operation in a region that follows.
inline constexpr const char* kFollowsParameter = "follows";

enum class UpgradeJob : std::uint8_t {
    Check,  // upgrades a temporary copy while the database serves, and takes a backup
    Switch  // upgrades the first member's volume, or returns it to the previous version
};

std::string upgradeJobName(const api::ScalableApp& app, const Operation& operation, UpgradeJob job);

// Error: `database.overrides` cannot be applied.
base::Result<base::Json> upgradeJob(const Cluster& db, const Observed& observed,
                                    const Operation& operation, UpgradeJob job);

// In the Job's own words, if its pod left any.
std::string whyUpgradeFailed(const base::Json& job, const Observed& observed);

struct FoundUpgradeJob {
    const base::Json* job = nullptr;
    UpgradeJob kind = UpgradeJob::Check;
    std::map<std::string, std::string> parameters;  // of the operation that created it
};

std::optional<FoundUpgradeJob> newestUpgradeJob(const Cluster& db, const Observed& observed);

}  // namespace plan
