// Finds server pods, such as the database's, that an operator older than kPreviousRelease set up.
// This operator cannot manage such pods, so it only observes their application and changes nothing.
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

// Returns a status message that offers two ways to recover from outdated servers, or "" if there
// are none.
std::string stepsForOlderServers(const api::ScalableApp& app,
                                 const std::vector<base::Json>& children);

}  // namespace plan
