// Finds servers that were set up by an operator older than the previous release. This operator has
// no code for their protocols, so it only observes their application.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json_fwd.h"

namespace plan {

inline constexpr const char* kServersTooOld = "ServersTooOld";

// Returns the workloads of an application's outdated servers, in the form "statefulset/shop-pg". A
// workload without pods does not count, because it gets the current template before it starts.
std::set<std::string> olderServers(const std::vector<base::Json>& children);

// Returns the status message with the two ways to recover, or "" if there are no such servers.
std::string stepsForOlderServers(const api::ScalableApp& app,
                                 const std::vector<base::Json>& children);

}  // namespace plan
