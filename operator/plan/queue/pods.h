// The pod template of the brokers. The scripts of this folder reach the pod as its annotations.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"
#include "plan/types.h"

namespace plan {

// Returns the pod template. Fails if `overrides.podTemplatePatch` does not apply.
base::Result<base::Json> brokerPod(const api::ScalableApp& app, const Observed& observed);

// Returns the values of the spec that affect the pod template (kept_template.h).
base::Json brokerPodInputs(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
