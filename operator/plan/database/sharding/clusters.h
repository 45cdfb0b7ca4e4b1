// The clusters of a sharded database. Clusters 1 and up, the further clusters, are planned by the
// code of the database and backup tiers.
#pragma once

#include <cstdint>
#include <set>

#include "api/scalable_app.h"
#include "plan/database/cluster.h"

namespace plan {

// Like clusterOf(), but a further cluster keeps `restore` only if it had data at the restored
// moment.
Cluster plannedCluster(const api::ScalableApp& app, int64_t number, const Observed& observed);

// Returns the numbers of the further clusters: those in the spec, and those that may still have
// data.
std::set<int64_t> furtherClusters(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
