// Keeps the data tiers and workers that a new release drops until that release is rolled out. The
// pods of the outgoing (previous) release need them for as long as they serve.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// Whether a tier's servers never started: all of its PVCs are Pending, and no pod is ready.
bool hasNeverRun(const std::vector<const base::Json*>& children);

// Returns the spec `serving`, extended by the data tiers and workers that only the previous spec
// `outgoing` has and that still exist. Returns nothing if there are none.
std::optional<api::ScalableApp> withDroppedParts(const api::ScalableApp& serving,
                                                 api::ScalableApp outgoing,
                                                 const Observed& observed);

// Returns the objects of the workers that `wider` (see withDroppedParts()) has and `serving` lacks.
std::vector<const base::Json*> objectsOfDroppedWorkers(const api::ScalableApp& serving,
                                                       const api::ScalableApp& wider,
                                                       const Observed& observed);

// Whether every worker has its Deployment. A new worker gets none while a dropped `singleton`
// worker still runs, because the two may be one worker that was renamed.
bool allWorkersExist(const api::ScalableApp& app, const Observed& observed);

// Returns what the tier's rollout still waits for, as text that follows "until". Returns an empty
// string once the Deployments match `app` and have replaced their pods.
std::string unfinishedRolloutOf(const Tier& tier, const api::ScalableApp& app,
                                const Observed& observed);

// Whether a web pod is terminating. It still answers requests, but its Deployment no longer counts it.
bool webPodsAreDraining(const Observed& observed);

}  // namespace plan
