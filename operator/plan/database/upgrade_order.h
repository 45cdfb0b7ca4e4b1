// Orders the major PostgreSQL upgrade of an application with several database clusters or two
// regions. All clusters pass a trial run first. They are then upgraded one at a time. Cluster 0 is
// first, because it runs the pg_dump that moves shards, and pg_dump refuses a newer server. No
// state is stored: the clusters' versions, operations and Jobs show whose turn it is.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"

namespace plan {

// Whether a major upgrade is running on any cluster, or only some clusters are upgraded so far.
bool upgradeIsUnderWay(const api::ScalableApp& app);

// Whether the database clusters need different images, because their major versions differ or one
// of them is being upgraded right now.
bool versionsDiffer(const api::ScalableApp& app);

// Returns the number of the first cluster that still keeps the data of another major version, as a
// way back from an upgrade. Returns nullopt if none does.
std::optional<int64_t> clusterWithKeptData(const api::ScalableApp& app);

// Returns a cluster that cannot go back to `major`, because it runs a newer version and keeps no
// data of `major`.
std::optional<int64_t> clusterWithoutWayBack(const api::ScalableApp& app, int64_t major);

// These functions describe what the cluster's upgrade waits for, or return "" if it may go on.
std::string awaitedOfOtherClusters(const Cluster& db, int64_t to, bool back,
                                   const Observed& observed);
std::string awaitedOfOtherRegion(const Cluster& db, int64_t to, const DatabaseCluster& cluster);

}  // namespace plan
