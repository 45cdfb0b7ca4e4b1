// Servers that are older than the previous release. The operator has no code for their protocols, so
// it only observes their application.
//
// Thread safety: pure functions.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json_fwd.h"

namespace plan {

inline constexpr const char* kServersTooOld = "ServersTooOld";

// Returns the workloads of such servers among one application's children, as "statefulset/shop-pg".
// A workload without pods does not count, because it gets the current template before it starts.
std::set<std::string> olderServers(const std::vector<base::Json>& children);

// Returns the message of the status, with both ways out. Empty: there are no such servers.
std::string stepsForOlderServers(const api::ScalableApp& app,
                                 const std::vector<base::Json>& children);

}  // namespace plan
