// What is unsafe or not in force in a database that works.
//
//   plan::reportWarnings(app, cluster, state);
//
// Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

void reportWarnings(const api::ScalableApp& app, const DatabaseCluster& cluster, TierState& out);

}  // namespace plan
