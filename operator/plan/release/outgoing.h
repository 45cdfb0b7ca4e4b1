// What a release drops stays until it is rolled out, because the pods of the outgoing release need
// it for as long as they serve.
//
//   if (auto wider = plan::withDroppedParts(serving, outgoing, observed)) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// No pod can depend on a tier that has never got a volume.
bool hasNeverRun(const std::vector<const base::Json*>& children);

// `serving` with the data tiers and workers that only `outgoing` has, and that still exist.
// Empty: there are none.
std::optional<api::ScalableApp> withDroppedParts(const api::ScalableApp& serving,
                                                 api::ScalableApp outgoing,
                                                 const Observed& observed);

// The objects of the workers that only `wider` has.
std::vector<const base::Json*> objectsOfDroppedWorkers(const api::ScalableApp& serving,
                                                       const api::ScalableApp& wider,
                                                       const Observed& observed);

// False while a new worker waits for a dropped singleton to end, and is not planned yet.
bool allWorkersExist(const api::ScalableApp& app, const Observed& observed);

// What is left to wait for, to follow "until". Empty: the tier's Deployments exist as `app` asks for
// them, and have replaced their pods.
std::string unfinishedRolloutOf(const Tier& tier, const api::ScalableApp& app,
                                const Observed& observed);

// A Deployment no longer counts a terminating pod, which still answers requests.
bool webPodsAreDraining(const Observed& observed);

}  // namespace plan
