// While a new release waits, for example for its migration, the running release is normally planned
// from its stored spec. This file handles a running release without one ("unrecorded"), by leaving
// the Deployments and CronJobs unchanged. No spec is stored before the first release, if the spec
// was too large, or after the ControllerRevision that stores the releases was deleted.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// Approximates the running release's spec. Returns `spec` with the port and health check of the
// existing web Deployment, and with the existing workers and jobs added.
api::ScalableApp withExistingWorkloads(api::ScalableApp spec, const Observed& observed);

// Removes everything that would start a pod of the new release from a tier's planned changes.
void leaveWorkloadsUnchanged(const Tier& tier, const Observed& observed, TierIntents& intents);

// Returns the tiers from which nothing may be removed, because the running pods may need them.
std::vector<std::string> tiersOfUnrecordedRelease(const api::ScalableApp& spec);

}  // namespace plan
