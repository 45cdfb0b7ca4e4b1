// Makes a task's pod wait until the NetworkPolicies of the application's servers admit it.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

inline constexpr const char* kAwaitContainer = "await-servers";

// Adds the init container that waits, unless the operator runs no server for the application. Call
// it before the overrides are applied.
void awaitServers(const api::ScalableApp& app, base::Json& pod);

// Adds the pull secrets for the image of the waiting init container.
void addServerPullSecrets(const api::ScalableApp& app, api::Overrides& overrides);

}  // namespace plan
