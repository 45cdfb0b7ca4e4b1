// Puts `spec.commonMetadata` on the objects of every tier, without restarting a pod.
//
// A changed pod template restarts pods. So a template gets new entries only when it changes anyway,
// and running pods are patched instead. The entries are no part of an intent's hash, which tiers
// compare with the objects that they plan. Thread safety: pure functions.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// `live`: that object in the cluster, or null.
void addCommonMetadataTo(base::Json& object, const api::ScalableApp& app, const base::Json* live);

// Whether `child` is a StatefulSet whose PVCs a policy refuses, and whose claim template, which cannot be
// changed, has earlier entries. Without pods and PVCs it can simply be created again.
bool refusesOutdatedClaims(const api::ScalableApp& app, const base::Json& child);
bool hasNeitherPodsNorClaims(const base::Json& set, const Observed& observed);
Warning outdatedClaimsWarning(const base::Json& set);

// For the pods, PVCs and Jobs that Kubernetes has created from a template, if their entries are
// outdated. A large application gets them over several plans.
std::vector<MetadataPatch> commonMetadataPatches(const api::ScalableApp& app,
                                                 const std::vector<const base::Json*>& children);

}  // namespace plan
