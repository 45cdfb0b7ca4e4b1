// The database's pods: an unmodified PostgreSQL image, into which an init container brings Patroni.
//
//   auto pod = plan::databasePod(app, observed, statefulSet, hasRun);
//
// Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"
#include "plan/plan.h"

namespace plan {

// `present`: the StatefulSet in the cluster, or null. Error: `database.overrides` cannot be applied.
base::Result<base::Json> databasePod(const api::ScalableApp& app, const Observed& observed,
                                     const base::Json* present, bool hasRun);

// Notes on `statefulSet` the zones that the database was created in, for later calls of databasePod.
void recordZones(const api::ScalableApp& app, const base::Json* present, base::Json& statefulSet);

// Of a member's container, with the defaults filled in.
base::Json memberResources(const api::Resources& given);

}  // namespace plan
