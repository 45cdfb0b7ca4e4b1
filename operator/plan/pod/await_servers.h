// Lets a task's pod wait until the NetworkPolicies of the application's servers admit it.
//
//   plan::awaitServers(app, pod);   // before the overrides are applied
//
// Thread safety: a pure function.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

inline constexpr const char* kAwaitContainer = "await-servers";

// Adds an init container, unless the operator runs no server for the application.
void awaitServers(const api::ScalableApp& app, base::Json& pod);

// Adds the pull secrets of that container's image.
void addServerPullSecrets(const api::ScalableApp& app, api::Overrides& overrides);

}  // namespace plan
