// Recovers facts from the children of an application that has lost its status, because it was
// restored from a backup of the Kubernetes objects or created again. Tiers use this in
// Tier::recover.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// Whether the application has a web Deployment although its status shows no earlier reconcile. This
// holds for one reconcile only, so a tier must write whatever it recovers into the new status.
bool hasLostStatus(const api::ScalableApp& app, const Observed& observed);

// Whether one of the objects is older than the ScalableApp, and so belonged to an earlier one.
bool anyPredates(const std::vector<const base::Json*>& objects, const api::ScalableApp& app);

// Returns the Secret that the web pods' template mounts as /bindings/database, or "" if none.
std::string boundDatabaseSecret(const Observed& observed);

// Returns the literal value of a variable in the web pods' template, or "" if it has none.
std::string boundValue(const Observed& observed, const std::string& variable);

}  // namespace plan
