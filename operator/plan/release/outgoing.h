// Keeps the data tiers and workers that a release drops until that release is rolled out, because the
// pods of the outgoing release need them for as long as they serve.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// Whether a tier has never had a volume, so that no pod can depend on it.
bool hasNeverRun(const std::vector<const base::Json*>& children);

// Returns `serving` plus the existing tiers and workers that only `outgoing` has, if there are any.
std::optional<api::ScalableApp> withDroppedParts(const api::ScalableApp& serving,
                                                 api::ScalableApp outgoing,
                                                 const Observed& observed);

// Returns the objects of the workers that only `wider` has.
std::vector<const base::Json*> objectsOfDroppedWorkers(const api::ScalableApp& serving,
                                                       const api::ScalableApp& wider,
                                                       const Observed& observed);

// Returns false while a new worker waits for a dropped singleton to end, and is not planned yet.
bool allWorkersExist(const api::ScalableApp& app, const Observed& observed);

// Returns what the tier's rollout still waits for, as text that follows "until". Returns an empty
// string once the Deployments match `app` and have replaced their pods.
std::string unfinishedRolloutOf(const Tier& tier, const api::ScalableApp& app,
                                const Observed& observed);

// Whether a web pod is terminating. It still answers requests, but its Deployment no longer counts it.
bool webPodsAreDraining(const Observed& observed);

}  // namespace plan
