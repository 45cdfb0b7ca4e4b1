// How the message queue does: its brokers, and whether everything is declared in them.
//
//   TierState state = plan::queueState(app, observed);
//
// Thread safety: pure function.
#pragma once

#include "plan/tier.h"

namespace plan {

TierState queueState(const api::ScalableApp& app, const Observed& observed);

// Of a broker's backlog report: the queues that it leads, their counts as the status rounds them,
// and whether they or its volume are almost full.
Digest backlogDigest(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
