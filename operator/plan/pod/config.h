// Restarts pods when a Secret or ConfigMap that they use changes, because most programs read these
// only at startup.
//
// An annotation on the Deployment records the versions that its pods run with. An object without a
// recorded version causes no rollout, so neither a newer operator nor wider permissions restart a
// pod.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// The annotation with the recorded versions, such as "ConfigMap/shop=12 Secret/keys=7". It is on
// the Deployment, and after a change also on its pods.
inline constexpr const char* kConfigAnnotation = "scalableapp.dev/config";

// Returns the Secrets and ConfigMaps that these settings use, in the form "ConfigMap/shop". The
// operator's own Secrets are not included, because they never change.
std::set<std::string> configOf(const std::vector<api::EnvVar>& env, const api::PodParts& parts);
// Returns the Secrets and ConfigMaps of all Deployments that restart when one changes.
std::set<std::string> configOf(const api::ScalableApp& app);

// Makes the Deployment follow the objects in `uses`, and those that `spec.env` and `spec.envFrom`
// refer to. Call it after adding the Deployment's intent to `out`.
void followConfig(const api::ScalableApp& app, const std::set<std::string>& uses,
                  const base::Json* deployment, const Observed& observed, TierIntents& out);

}  // namespace plan
