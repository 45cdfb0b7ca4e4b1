// Takes the pods of a lost node out of their Services long before Kubernetes does, by setting their
// Ready condition to False, as the node lifecycle controller would after its grace period.
//
// A pod is marked only if all of these hold:
// - Its node has missed a Lease renewal, or another node of its zone has and no pod in that zone
//   answers. This evidence does not depend on the operator's own network.
// - It does not accept a connection from the operator.
// - Another ready pod of its tier or set does, so the last pods are never removed.
// It is Ready again as soon as it answers and its node renews the Lease. A running kubelet also
// restores the condition, so a pod does not stay out when the operator is down.
#pragma once

#include <vector>

#include "plan/types.h"

namespace plan {

std::vector<PodRequest> reachabilityPolls(const api::ScalableApp& app, const Observed& observed);

std::vector<Patch> readinessPatches(const api::ScalableApp& app, const Observed& observed);

// Returns only those of readinessPatches() that mark a pod as not ready.
std::vector<Patch> notReadyPatches(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
