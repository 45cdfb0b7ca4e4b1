// Names and replaces pods that serve far worse than their peers: web pods that the balancers have
// taken out (outliers.lua), and a balancer that reaches no web pod while another one does.
//
// A balancer answers `GET /outliers` with groups of three words:
//
//   reaches some busy             some, none or unknown; busy or idle
//   out 10.0.0.7:8080 failing     out or suspect; failing or slow
//
// Groups with another first word are ignored.
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

// A line of the balancers' file of web pods. They compare no pods while it is there.
inline constexpr const char* kHoldOutliers = "hold\n";

// The condition that reports a fault of a tier that the web pods use; empty if there is none.
std::optional<api::Condition> troubledDependency(const api::ScalableApp& app,
                                                 const Observed& observed);

// Pods are expected to differ during a rollout, a canary, or a fault of a tier that they use.
bool holdsOutliers(const api::ScalableApp& app, const Observed& observed);

std::vector<PodRequest> outlierPolls(const api::ScalableApp& app, const Observed& observed);

// Records the replacements on the balancers' PodDisruptionBudget, so that their limit survives a
// restart of the operator. On the Deployment, each record would start a new generation.
void replaceOutliers(const api::ScalableApp& app, const Observed& observed, base::Json& budget,
                     TierIntents& out);

// A sentence about a pod that causes errors now; empty if there is none.
std::string outlierCausingErrors(const Observed& observed);

void reportOutliers(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
