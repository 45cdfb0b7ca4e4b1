// The PostgreSQL clusters of a sharded database. Cluster 0 is the one that the database and backup
// tiers plan. Clusters 1 and up are called further clusters, and are planned with the same code.
#pragma once

#include <cstdint>
#include <set>

#include "api/scalable_app.h"
#include "plan/database/cluster.h"

namespace plan {

// Like clusterOf(), but clears `restore` for a further cluster that had no data at the time being
// restored. Such a cluster starts empty.
Cluster plannedCluster(const api::ScalableApp& app, int64_t number, const Observed& observed);

// Returns the numbers of the clusters other than 0 that are in the spec or may still have data.
std::set<int64_t> furtherClusters(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
