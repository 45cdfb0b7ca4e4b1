// The twin of a Dependency fault: a copy of a web pod that only the run's probe visits. `hostAliases`
// lead the names of one dependency to a relay in the same pod (probe/relay.h), so the fault needs no
// privilege, and deleting the pod reverts it. Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/chaos.h"
#include "chaos/pods/pod.h"

namespace chaos::probes {

std::string twinName(const std::string& runName);

std::vector<Twin::Server> serversOf(const api::ChaosDependency& dependency, const std::string& app,
                                    const std::string& namespace_, const std::string& domain);

base::Json twinSpec(const PodRequest& request, const Twin& twin);

}  // namespace chaos::probes
