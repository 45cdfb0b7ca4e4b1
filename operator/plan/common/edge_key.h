// The secret key that an application's CDN edges share with its load balancers. A load balancer
// trusts the visitor's address in a request only if the key shows that an edge sent it. Pod
// addresses would not work: some networks rewrite them, and DNS reports a new edge too late.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// The environment variable with the key in both tiers. Edges send its value in the header
// X-Edge-Key.
inline constexpr const char* kEdgeKeyVariable = "EDGE_KEY";

// Returns the name of the Secret with the key.
std::string edgeKeyName(const api::ScalableApp& app);

base::Json edgeKeyVariable(const api::ScalableApp& app);

// Whether one of these containers has the key's environment variable.
bool haveEdgeKey(const base::Json& containers);

}  // namespace plan
