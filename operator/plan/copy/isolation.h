// `copy.isolated`: the copy's programs reach only its own pods and DNS.
//
// A cluster accepts NetworkPolicies whether or not it enforces them, and another policy can allow what
// ours does not. So a Job, to which ours allows only DNS, tries to reach the copy's database.
// Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

void addIsolation(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

// No program may get the data before the policy exists.
bool awaitsIsolation(const api::ScalableApp& app, const Observed& observed);

void reportIsolation(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
