// Plans a major upgrade of PostgreSQL, or a rollback to the old version, in these steps:
//
//   Checking    a Job upgrades a temporary copy and takes a backup, while the database serves
//   Shrinking   the members leave one at a time, until only the first is left, as the primary
//   Stopping    the first member stops; stopping all at once would cause repeated failovers
//   Upgrading   a Job runs pg_upgrade on that member's volume, and keeps the old data too
//
// The members then start with the new image, and the others clone the first. A rollback skips
// Shrinking, because it discards the current data. A standby region skips it too: its Job only
// moves the old data aside, and the region copies the database again.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/stateful/operation.h"

namespace plan {

struct Upgrade {
    std::optional<Progress> progress = {};  // empty unless an upgrade begins, runs or ends now
    std::string image;                      // the image that the members get now
    std::optional<int64_t> mostMembers = {};
    int64_t major = 0;      // the data's major version; 0 if unknown
    int64_t keptMajor = 0;  // the major version of the data kept for a rollback; 0 if none
    std::optional<api::FailedUpgrade> failure = {};
    std::optional<Cause> refusal = {};
    std::string awaited = {};  // other work that must end before the upgrade can begin
};

Upgrade upgradeOf(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                  const Observed& observed);

void addUpgradeJobs(const Cluster& db, const Upgrade& upgrade, const SetView& view,
                    const Observed& observed, TierIntents& out);

// Returns the major version that the user has confirmed by removing `upgradeTo`, or 0. The members
// may then delete the data of any other version.
int64_t confirmedMajor(const Cluster& db, const DatabaseCluster& cluster, const Observed& observed);

void reportUpgrade(const Cluster& db, const Upgrade& upgrade, TierState& out);

// Recovers a running upgrade from its Job after the status was lost. The upgrade must not be
// forgotten, because the Job may be halfway through converting the data.
void recoverUpgrade(const api::ScalableApp& app, const Observed& observed, api::AppStatus& out);

}  // namespace plan
