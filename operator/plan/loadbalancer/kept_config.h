// Keeps the configuration of running balancers across an operator upgrade, because a rollout ends
// their WebSockets and long transfers.
//
// The Deployment records the hash of the template that the new operator would have applied. Whatever
// changes that template ends the wait, so no list of inputs has to be maintained.
// Thread safety: pure functions.
#pragma once

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kBalancerConfigAnnotation = "scalableapp.dev/haproxy.cfg";

void keepBalancerConfig(const api::ScalableApp& app, const Observed& observed,
                        base::Json& deployment);

void reportKeptBalancerConfig(const api::ScalableApp& app, const Observed& observed,
                              TierState& out);

}  // namespace plan
