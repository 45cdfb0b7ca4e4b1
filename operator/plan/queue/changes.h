// Decides which brokers restart with a new pod template, and which broker may create the cluster.
#pragma once

#include <vector>

#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

// Returns the outdated brokers to delete now: unready ones first, then the others from the highest
// ordinal down, each only while all are available. A StatefulSet's own rolling update ignores the
// lower ordinals, so it would break the quorum while the first broker is down.
std::vector<const base::Json*> brokersToReplace(const MemberSet& set, const SetView& view,
                                                const Observed& observed);

// Whether this PVC has the data of a cluster member.
bool hasMember(const base::Json& claim);

// Annotates the PVCs of cluster members. While any PVC is annotated, a broker with an empty disk,
// even the first one, has to join the existing cluster and cannot create a second one.
void keepOneCluster(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

}  // namespace plan
