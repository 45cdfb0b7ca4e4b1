// The Secrets and ConfigMaps that pods run with: a program reads most of them once, so that a changed
// one reaches it by new pods.
//
//   plan::followConfig(app, plan::configOf(app.web.env, app.web.parts), deployment, observed, out);
//
// Which versions its pods run with is written on the Deployment itself. What was never written there
// starts nothing: neither a newer operator nor one that may look at more restarts a pod. Thread
// safety: pure functions.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// On a Deployment and, once something has changed, on its pods: "ConfigMap/shop=12 Secret/keys=7".
inline constexpr const char* kConfigAnnotation = "scalableapp.dev/config";

// By kind and name: "ConfigMap/shop". What the operator makes itself is none of it: it never changes.
std::set<std::string> configOf(const std::vector<api::EnvVar>& env, const api::PodParts& parts);
// Of all Deployments that follow it.
std::set<std::string> configOf(const api::ScalableApp& app);

// Follows what `spec.env` and `spec.envFrom` refer to, beside `uses`. Call it after adding the
// Deployment's intent to `out`.
void followConfig(const api::ScalableApp& app, const std::set<std::string>& uses,
                  const base::Json* deployment, const Observed& observed, TierIntents& out);

}  // namespace plan
