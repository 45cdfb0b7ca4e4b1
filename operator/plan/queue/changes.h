// Decides which brokers restart with a new pod template, and which broker may create the cluster.
#pragma once

#include <vector>

#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

// Returns the outdated brokers to delete now. Unready brokers go first. Ready ones follow from the
// highest ordinal down, and only while all brokers are available. A StatefulSet's own rolling
// update would restart broker 2 even while broker 0 is down, and so break the quorum.
std::vector<const base::Json*> brokersToReplace(const MemberSet& set, const SetView& view,
                                                const Observed& observed);

// Whether this PVC has the data of a broker that has joined the RabbitMQ cluster.
bool hasMember(const base::Json& claim);

// Annotates the PVCs of cluster members. While any PVC is annotated, a broker with an empty disk,
// even the first one, has to join the existing cluster and cannot create a second one.
void keepOneCluster(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

}  // namespace plan
