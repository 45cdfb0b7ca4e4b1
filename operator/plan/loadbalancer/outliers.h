// Reports and replaces pods that serve far worse than their peers: web pods that the balancers have
// taken out (outliers.lua), and a balancer that reaches no web pod while another one does.
//
// A balancer responds to `GET /outliers` with groups of three words. Unknown groups are ignored.
//
//   reaches some busy             some, none or unknown; busy or idle
//   out 10.0.0.7:8080 failing     out or suspect; failing or slow
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

// The line in the balancers' file of web pods that pauses outlier detection.
inline constexpr const char* kHoldOutliers = "hold\n";

// Returns the condition that reports a fault in a tier that the web pods use, if there is one.
std::optional<api::Condition> troubledDependency(const api::ScalableApp& app,
                                                 const Observed& observed);

// Returns whether outlier detection pauses. Pods are expected to differ during a rollout, a canary,
// or a fault in a tier that they use.
bool holdsOutliers(const api::ScalableApp& app, const Observed& observed);

std::vector<PodRequest> outlierPolls(const api::ScalableApp& app, const Observed& observed);

// Replaces confirmed outliers, and records that on the balancers' PodDisruptionBudget, so that the
// limit on replacements survives an operator restart. A record on the Deployment would start a new
// generation.
void replaceOutliers(const api::ScalableApp& app, const Observed& observed, base::Json& budget,
                     TierIntents& out);

// Returns a sentence about a pod that causes errors now, or an empty string if there is none.
std::string outlierCausingErrors(const Observed& observed);

void reportOutliers(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
