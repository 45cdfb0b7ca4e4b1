// Checks whether a run's load reached its fault. If it did not, a good verdict says little.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "chaos/faults/fault.h"

namespace chaos::faults {

// Returns the tiers that receive the run's requests. The servers that the application uses to
// answer them are unknown.
std::vector<std::string> requestTiers(const Scene& scene, const std::vector<run::Target>& targets);

// Returns the tiers that are predicted to lose a pod.
std::vector<std::string> tiersHit(const run::Status& status);

// Whether something was more than twice as frequent during the fault as in the steady state.
bool isMoreFrequent(int64_t before, int64_t during, const run::Measurements& all);

// Whether the requests failed more often, or were slower, than in the steady state.
bool requestsNoticed(const run::Measurements& all);

// Returns a warning unless the requests are known to use one of the `disturbed` tiers or servers.
std::string unusedWarning(const std::vector<std::string>& disturbed, const run::Status& status);

// Returns a warning if the edge caches may have served all the requests that a fault added.
std::string cachedLoadWarning(const run::Status& status);

}  // namespace chaos::faults
