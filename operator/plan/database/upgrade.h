// A major upgrade of PostgreSQL, and the way back, as an Operation:
//
//   Checking    a Job upgrades a temporary copy and takes a backup, while the database serves
//   Shrinking   the members leave one at a time, until the first is the primary and alone
//   Stopping    it stops too; if all stopped at once, they would hand the primary around
//   Upgrading   a Job runs pg_upgrade on its volume, and keeps the old data beside the new
//
// The members then start with the new image, and the others clone the first. The way back skips
// Shrinking, because it discards the current data. So does a region that follows, whose Job only sets
// the data aside for a new copy. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/stateful/operation.h"

namespace plan {

inline constexpr const char* kMajorUpgrade = "MajorUpgrade";

namespace upgrade_step {
inline constexpr const char* kChecking = "Checking";
inline constexpr const char* kShrinking = "Shrinking";
inline constexpr const char* kStopping = "Stopping";
inline constexpr const char* kUpgrading = "Upgrading";
}  // namespace upgrade_step

struct Upgrade {
    std::optional<Progress> progress = {};  // empty unless one begins, runs or ends now
    std::string image;                      // that the members get now
    std::optional<int64_t> mostMembers = {};
    int64_t major = 0;      // of the data; 0: not known
    int64_t keptMajor = 0;  // of the data beside it; 0: there is none
    std::optional<api::FailedUpgrade> failure = {};
    std::optional<Cause> refusal = {};
    std::string awaited = {};  // other work that has to end first
};

Upgrade upgradeOf(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                  const Observed& observed);

void addUpgradeJobs(const Cluster& db, const Upgrade& upgrade, const SetView& view,
                    const Observed& observed, TierIntents& out);

// The major version that the user has confirmed by removing `upgradeTo`, so that the agent may
// delete the data of any other. 0: none.
int64_t confirmedMajor(const Cluster& db, const DatabaseCluster& cluster, const Observed& observed);

void reportUpgrade(const Cluster& db, const Upgrade& upgrade, TierState& out);

// After a lost status: the upgrade goes on from its Job, which may be halfway through the switch.
void recoverUpgrade(const api::ScalableApp& app, const Observed& observed, api::Remembered& out);

}  // namespace plan
