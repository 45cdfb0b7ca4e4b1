// A release must not be bound to a server that the operator refuses to create.
//
//   if (plan::needsRefusedServer(app, observed)) { ... the release is held ... }
//
// Thread safety: a pure function.
#pragma once

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// A data tier's settings are refused, and one of the Services in its bindings does not exist.
bool needsRefusedServer(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
