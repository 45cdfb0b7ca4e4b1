// A hold without a stored serving release: that of the first release, or one whose serving release
// was too large to store or whose store was deleted.
//
// The Deployments and CronJobs then stay as they are until the hold ends.
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// The spec with the port and health check of the running pods, and with the workers and jobs that exist.
api::ScalableApp withExistingWorkloads(api::ScalableApp spec, const Observed& observed);

// Takes out of a tier's intents whatever would start a pod of the candidate.
void leaveWorkloadsUnchanged(const Tier& tier, const Observed& observed, TierIntents& intents);

// The tiers of which nothing may be removed, because the running pods may need it.
std::vector<std::string> tiersOfUnrecordedRelease(const api::ScalableApp& spec);

}  // namespace plan
