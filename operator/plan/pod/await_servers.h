// Makes the pod of a migration or job wait until the NetworkPolicies of the application's servers,
// such as the database, let it connect.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

inline constexpr const char* kAwaitContainer = "await-servers";

// Adds an init container that waits until the servers are reachable, unless the operator runs no
// server for the application. Call it before the user's `overrides` are applied.
void awaitServers(const api::ScalableApp& app, base::Json& pod);

// Adds the pull secrets for the image of the init container that awaitServers() adds.
void addServerPullSecrets(const api::ScalableApp& app, api::Overrides& overrides);

}  // namespace plan
