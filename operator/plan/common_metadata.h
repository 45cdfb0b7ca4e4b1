// Puts `spec.commonMetadata` on the objects of every tier, without restarting a pod.
//
// A changed pod template restarts pods. So a template gets new entries only when it changes anyway,
// and running pods are patched instead. The entries are not part of an intent's hash, which tiers
// compare with the objects that they plan.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// Adds the common metadata to a planned object. `live` is the same object in the cluster, or null.
void addCommonMetadataTo(base::Json& object, const api::ScalableApp& app, const base::Json* live);

// Whether `child` is a StatefulSet whose PVCs a policy refuses, and whose immutable claim template
// has outdated common metadata. If it has no pods and no PVCs, it can simply be created again.
bool refusesOutdatedClaims(const api::ScalableApp& app, const base::Json& child);
bool hasNeitherPodsNorClaims(const base::Json& set, const Observed& observed);
Warning outdatedClaimsWarning(const base::Json& set);

// Returns patches for the pods, PVCs and Jobs that Kubernetes has created from a template with
// outdated common metadata. A large application gets the patches over several plans.
std::vector<MetadataPatch> commonMetadataPatches(const api::ScalableApp& app,
                                                 const std::vector<const base::Json*>& children);

}  // namespace plan
