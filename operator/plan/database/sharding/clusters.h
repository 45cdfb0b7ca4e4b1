// The clusters of a sharded database. Each further one is planned by the code of the database and
// backup tiers.
//
//   for (int64_t number : plan::furtherClusters(app, observed)) {
//       auto state = plan::databaseState(plan::plannedCluster(app, number, observed), observed);
//   }
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <set>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/database/cluster.h"

namespace plan {

// For the plugin: the item of `status.sharding.clusters`; null: there is none.
const base::Json* clusterStatus(const base::Json& status, int64_t number);

// As clusterOf(), but a further cluster has `restore` only if it had data at the restored moment.
Cluster plannedCluster(const api::ScalableApp& app, int64_t number, const Observed& observed);

// Those of the spec, and those that are not known to be empty.
std::set<int64_t> furtherClusters(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
