// Converts a Deployment's Service, Ingress and replica count to fields of a ScalableApp.
#pragma once

#include "base/json.h"
#include "cli/adopt/draft.h"
#include "cli/adopt/running.h"

namespace cli::adopt {

// Fills in `loadBalancer` for the adopted `service`. Returns the Ingress in `running` that the
// ScalableApp takes over, or null. Other Ingresses keep routing to the Service unchanged.
const base::Json* putWayIn(const Running& running, const base::Json& service, Draft& draft);

// Sets `web.replicas` or `web.autoscaling`. Returns false if the spec cannot express the existing
// autoscaler, which then has to stay and scale the ScalableApp.
bool putCount(const Running& running, Draft& draft);

}  // namespace cli::adopt
