// The two Jobs of a major upgrade (operator/patroni/upgrade). Their pods are like database pods
// without Patroni. They run the new image, with the old image's PostgreSQL binaries copied in.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"
#include "plan/database/cluster.h"
#include "plan/stateful/operation.h"

namespace plan {

// The name of a parameter that the upgrade's Operation has only in a standby region.
inline constexpr const char* kFollowsParameter = "follows";

enum class UpgradeJob : std::uint8_t {
    Check,  // upgrades a temporary copy while the database serves, and takes a backup
    Switch  // upgrades the first member's volume, or returns it to the previous version
};

std::string upgradeJobName(const api::ScalableApp& app, const Operation& operation, UpgradeJob job);

// Returns the Job, or an error if `database.overrides` cannot be applied.
base::Result<base::Json> upgradeJob(const Cluster& db, const Observed& observed,
                                    const Operation& operation, UpgradeJob job);

// Returns why the Job failed, preferably from its pod's termination message.
std::string whyUpgradeFailed(const base::Json& job, const Observed& observed);

struct FoundUpgradeJob {
    const base::Json* job = nullptr;
    UpgradeJob kind = UpgradeJob::Check;
    std::map<std::string, std::string> parameters;  // the parameters of the Job's operation
};

std::optional<FoundUpgradeJob> newestUpgradeJob(const Cluster& db, const Observed& observed);

}  // namespace plan
