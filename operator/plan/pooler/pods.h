// The pooler's Deployment.
//
//   auto deployment = plan::poolerDeployment(app, observed);
//
// Thread safety: pure function.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"
#include "plan/types.h"

namespace plan {

// Whether the pooler has run in `Transaction` mode since that was the default. A tool that replaces
// the resource, or takes over its fields, drops the default that the API server had stored in it.
bool keepsTransactionMode(const api::ScalableApp& app, const Observed& observed);

// The spec's pooler, with the mode that it keeps.
api::Pooler poolerInForce(const api::ScalableApp& app, const Observed& observed);

// Error: `pooler.overrides` cannot be applied.
base::Result<base::Json> poolerDeployment(const api::ScalableApp& app, const api::Pooler& pooler,
                                          const Observed& observed);

}  // namespace plan
