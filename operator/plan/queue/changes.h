// The few changes to brokers that the operator makes itself; the StatefulSet rolls them otherwise.
//
//   intents.replaced = plan::stuckBrokers(view, observed);
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

// A rolling update waits until the last broker is ready, and that one waits for the first. So the
// correction of a template that lets no broker start would never reach the others.
std::vector<const base::Json*> stuckBrokers(const SetView& view, const Observed& observed);

// Whether this PVC has the data of a cluster member.
bool hasMember(const base::Json& claim);

// Marks the PVCs of members. While one is marked, a broker with an empty disk has to join the
// cluster instead of founding a second one. That includes the first broker.
void keepOneCluster(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

}  // namespace plan
