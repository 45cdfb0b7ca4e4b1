// A release must not be bound to a server that the operator refuses to create.
//
//   if (plan::needsRefusedServer(app, observed)) { ... the release is held ... }
//
// Thread safety: a pure function.
#pragma once

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// A Service in the bindings does not exist, and the settings of the tier that makes it are refused.
bool needsRefusedServer(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
