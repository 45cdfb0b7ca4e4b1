// The RabbitMQ pods' template. It carries scripts such as start.sh in annotations, which the pods
// mount as files.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"
#include "plan/types.h"

namespace plan {

// Returns the pod template. Fails if `overrides.podTemplatePatch` does not apply.
base::Result<base::Json> brokerPod(const api::ScalableApp& app, const Observed& observed);

// Returns the spec values that shape the pods. Running brokers get a new pod template when these
// values change, but not on every operator upgrade (kept_template.h).
base::Json brokerPodInputs(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
