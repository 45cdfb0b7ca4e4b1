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

// Whether the pods are told to drop the unnamed statement after each transaction.
bool wantsStatementProtection(const api::ScalableApp& app, const api::Pooler& pooler,
                              const Observed& observed);

// Error: `pooler.overrides` cannot be applied.
base::Result<base::Json> poolerDeployment(const api::ScalableApp& app, const api::Pooler& pooler,
                                          const Observed& observed);

}  // namespace plan
