// How the major upgrades of several clusters, and of two regions, depend on each other. All clusters
// are checked first. They then stop one at a time, cluster 0 first, because the mover runs there and
// its pg_dump refuses a newer server.
//
// Everything here derives from the clusters' versions, operations and Jobs, so it needs no record of
// its own. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"

namespace plan {

// On any cluster, or between two of them.
bool upgradeIsUnderWay(const api::ScalableApp& app);

// The clusters have different major versions, or a Job is changing one: no image fits them all.
bool versionsDiffer(const api::ScalableApp& app);

// The first cluster that keeps the data of another version; empty once an upgrade is confirmed.
std::optional<int64_t> clusterWithKeptData(const api::ScalableApp& app);

// A cluster of a newer version that keeps no data of this one.
std::optional<int64_t> clusterWithoutWayBack(const api::ScalableApp& app, int64_t major);

// These return what the cluster waits for; empty: nothing.
std::string awaitedOfOtherClusters(const Cluster& db, int64_t to, bool back,
                                   const Observed& observed);
std::string awaitedOfOtherRegion(const Cluster& db, int64_t to, const DatabaseCluster& cluster);

}  // namespace plan
