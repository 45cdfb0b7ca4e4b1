// What the children show of an application that has lost its status, because it was restored from a
// backup of the Kubernetes objects or created again. Tiers use it in Tier::recover.
//
//   if (plan::hasLostStatus(app, observed)) { bound = plan::boundDatabaseSecret(observed) == name; }
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// It has web pods, but no plan is recorded. True for one reconcile, so what a tier recovers then
// has to go into its status.
bool hasLostStatus(const api::ScalableApp& app, const Observed& observed);

// Whether one of the objects is older than the resource, and so belonged to an earlier one.
bool anyPredates(const std::vector<const base::Json*>& objects, const api::ScalableApp& app);

// The Secret that the web pods' template mounts as /bindings/database; empty: none.
std::string boundDatabaseSecret(const Observed& observed);

// The plain value of a variable in that template; empty: it has none.
std::string boundValue(const Observed& observed, const std::string& variable);

}  // namespace plan
