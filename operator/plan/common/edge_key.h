// The secret key that an application's CDN edges share with its load balancers. A load balancer
// trusts the visitor's address in a request only if the key shows that an edge sent it. Pod
// addresses would not work: some networks rewrite them, and DNS reports a new edge too late.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// The environment variable that gives edges and load balancers their shared secret key. Edges send
// the key in the header X-Edge-Key.
inline constexpr const char* kEdgeKeyVariable = "EDGE_KEY";

std::string edgeKeyName(const api::ScalableApp& app);

base::Json edgeKeyVariable(const api::ScalableApp& app);

// Whether one of these containers has the environment variable EDGE_KEY.
bool haveEdgeKey(const base::Json& containers);

}  // namespace plan
