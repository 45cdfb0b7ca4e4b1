// The status of the message queue: its brokers, and whether all users, policies and queues exist.
#pragma once

#include "plan/tier.h"

namespace plan {

TierState queueState(const api::ScalableApp& app, const Observed& observed);

// Returns the digest of a broker's backlog report, whose change causes a reconcile. It has the
// queues that the broker leads, their rounded counts, and whether a queue or the volume is almost
// full.
Digest backlogDigest(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
