// A hold without a stored serving release: the first release, or a hold that operator 0.3 or an
// earlier one began.
//
//   for (const auto& guess : plan::guessServingReleases(spec, observed)) { ... }
//
// A guess is used only if it yields exactly the workloads that exist. Otherwise those stay as they
// are until the hold ends, so that an operator upgrade restarts no pod. Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// The spec with the running image, and with what the history has of the releases of that image.
std::vector<api::ScalableApp> guessServingReleases(const api::ScalableApp& spec,
                                                   const Observed& observed);

bool plansExistingWorkloads(const api::ScalableApp& app, const Observed& observed);

// The spec with the port and health check of the running pods, and with the workers and jobs that exist.
api::ScalableApp withExistingWorkloads(api::ScalableApp spec, const Observed& observed);

// Takes out of a tier's intents whatever would start a pod of the candidate.
void leaveWorkloadsUnchanged(const Tier& tier, const Observed& observed, TierIntents& intents);

// The tiers of which nothing may be removed, because the running pods may need it.
std::vector<std::string> tiersOfUnrecordedRelease(const api::ScalableApp& spec);

}  // namespace plan
