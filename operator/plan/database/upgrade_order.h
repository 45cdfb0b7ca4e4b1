// The order of the major upgrades of several clusters and of two regions. All clusters are checked
// first. They then stop one at a time, cluster 0 first, because the shard mover runs there and its
// pg_dump refuses a newer server. The order follows from the clusters' versions, operations and
// Jobs, so it needs no record of its own.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"

namespace plan {

// Whether a major upgrade is running on any cluster, or only some clusters are upgraded so far.
bool upgradeIsUnderWay(const api::ScalableApp& app);

// Whether no single image fits all clusters, because their major versions differ or a Job is
// changing one.
bool versionsDiffer(const api::ScalableApp& app);

// Returns the first cluster that keeps the data of another major version, or nothing once the
// upgrade is confirmed.
std::optional<int64_t> clusterWithKeptData(const api::ScalableApp& app);

// Returns a cluster that cannot go back to `major`, because it runs a newer version and keeps no
// data of `major`.
std::optional<int64_t> clusterWithoutWayBack(const api::ScalableApp& app, int64_t major);

// These functions describe what the cluster's upgrade waits for, or return "" if it may go on.
std::string awaitedOfOtherClusters(const Cluster& db, int64_t to, bool back,
                                   const Observed& observed);
std::string awaitedOfOtherRegion(const Cluster& db, int64_t to, const DatabaseCluster& cluster);

}  // namespace plan
