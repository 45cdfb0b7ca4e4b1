// Which brokers restart with a new pod template, and which may form a cluster.
//
//   intents.replaced = plan::brokersToReplace(set, view, observed);
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

// The outdated brokers to delete now: unready ones first, then the others from the highest ordinal
// down, each only while all are available. A StatefulSet's own rolling update ignores the lower
// ordinals, so it would take the majority away while the first broker is down.
std::vector<const base::Json*> brokersToReplace(const MemberSet& set, const SetView& view,
                                                const Observed& observed);

// Whether this PVC has the data of a cluster member.
bool hasMember(const base::Json& claim);

// Marks the PVCs of members. While one is marked, a broker with an empty disk has to join the
// cluster instead of founding a second one. That includes the first broker.
void keepOneCluster(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

}  // namespace plan
