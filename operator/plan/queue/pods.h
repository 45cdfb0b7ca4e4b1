// The pod template of the brokers. The scripts of this folder reach the pod as its annotations.
//
//   auto pod = plan::brokerPod(app, observed);
//
// Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"
#include "plan/types.h"

namespace plan {

// Fails if `overrides.podTemplatePatch` does not apply.
base::Result<base::Json> brokerPod(const api::ScalableApp& app, const Observed& observed);

// The values of the spec that shape the pod (kept_template.h).
base::Json brokerPodInputs(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
