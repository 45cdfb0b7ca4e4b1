// Who may reach load balancers and edges, where the operator was told to close them
// (Environment::metricsReaders). Not by default: a policy also lets in whom an administrator's own
// policies keep out, and keeps people from what they have put beside a proxy.
//
//   plan::closeBalancers(app, observed, out);
//
// Web pods get none: nobody but their owner knows what else they answer. Thread safety: pure functions.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// Visitors reach them where the public Service leads to them, and edges always.
void closeBalancers(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

void closeEdges(const api::ScalableApp& app, const Observed& observed,
                std::vector<base::Json>& objects);

// Environment::metricsReaders of the operator that made these children.
base::Json metricsReadersSeen(const std::vector<base::Json>& children);

}  // namespace plan
