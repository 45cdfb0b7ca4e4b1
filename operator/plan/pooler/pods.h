// Builds the pooler's Deployment.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"
#include "plan/types.h"

namespace plan {

// Whether the pooler has run in `Transaction` mode since that was the default, and so keeps it. The
// spec cannot show this, because a tool that replaces the resource or takes over its fields drops
// the default that the API server had stored.
bool keepsTransactionMode(const api::ScalableApp& app, const Observed& observed);

// Returns the spec's pooler, with `Transaction` as the default mode if keepsTransactionMode() is
// true.
api::Pooler poolerInForce(const api::ScalableApp& app, const Observed& observed);

// Returns the Deployment, or an error if `pooler.overrides` cannot be applied.
base::Result<base::Json> poolerDeployment(const api::ScalableApp& app, const api::Pooler& pooler,
                                          const Observed& observed);

}  // namespace plan
