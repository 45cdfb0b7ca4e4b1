// Holds a release that would be bound to a server that the operator refuses to create.
#pragma once

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// Whether a Service in the bindings is missing while the settings of its tier are refused.
bool needsRefusedServer(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
