// The key that an application's edges and load balancers have in common. By it a load balancer
// knows that an edge asks, whose word on the visitor's address counts. Addresses of pods would not
// do: some networks put others in their place, and names tell of a new edge too late.
//
//   container["env"] = Json::array({plan::edgeKeyVariable(app)});
//   bool keyed = plan::haveEdgeKey(base::arrayAt(pod, "/spec/containers"));
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// Of the containers of both tiers; edges send what it holds as the header X-Edge-Key.
inline constexpr const char* kEdgeKeyVariable = "EDGE_KEY";

// The name of the Secret.
std::string edgeKeyName(const api::ScalableApp& app);

base::Json edgeKeyVariable(const api::ScalableApp& app);

// Whether one of these containers has it.
bool haveEdgeKey(const base::Json& containers);

}  // namespace plan
