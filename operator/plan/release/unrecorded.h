// A hold without a stored serving release. This happens for the first release, for a serving release
// that was too large to store, and after the store was deleted. The Deployments and CronJobs then stay
// as they are until the hold ends.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// Returns the spec with the running pods' port and health check, and the existing workers and jobs.
api::ScalableApp withExistingWorkloads(api::ScalableApp spec, const Observed& observed);

// Removes from a tier's intents everything that would start a pod of the candidate.
void leaveWorkloadsUnchanged(const Tier& tier, const Observed& observed, TierIntents& intents);

// Returns the tiers from which nothing may be removed, because the running pods may need them.
std::vector<std::string> tiersOfUnrecordedRelease(const api::ScalableApp& spec);

}  // namespace plan
