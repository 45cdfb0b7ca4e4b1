// The clusters of a sharded database. Each further one is planned by the code of the database and
// backup tiers, from a copy of the application that has its number, its size and its status.
//
//   for (int64_t number : plan::furtherClusters(app, observed)) {
//       auto state = plan::databaseState(plan::forCluster(app, number), observed);
//   }
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <set>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// The item of `status.sharding.clusters`; null: there is none.
const base::Json* clusterStatus(const base::Json& status, int64_t number);

// Requires `database`. For 0 it is the application itself.
api::ScalableApp forCluster(api::ScalableApp app, int64_t number);

// As forCluster(), and with `restore` only if the cluster had data at the restored moment.
api::ScalableApp forPlanning(const api::ScalableApp& app, int64_t number, const Observed& observed);

// What each further cluster consists of: the database tier and the backup tier.
const Tier& tierOfMembers();
const Tier& tierOfBackups();

// Those of the spec, and those that are not known to be empty.
std::set<int64_t> furtherClusters(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
