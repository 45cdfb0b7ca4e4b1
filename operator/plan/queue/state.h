// The status of the message queue: its brokers, and whether all users, policies and queues exist.
#pragma once

#include "plan/tier.h"

namespace plan {

TierState queueState(const api::ScalableApp& app, const Observed& observed);

// Returns a function that summarizes the backlog that a broker reports: the rounded queue lengths,
// and whether a queue or the volume is almost full. A changed summary causes a reconcile.
Digest backlogDigest(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
