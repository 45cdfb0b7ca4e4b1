// Delays a release that needs a server which the operator cannot create from the spec.
#pragma once

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// Whether the application's pods need the Service of a tier, such as the database, that the
// operator has not created because it rejects the tier's settings.
bool needsRefusedServer(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
