// Checks whether a run's requests used the part that its fault disturbed. If they did not, a good
// verdict says little.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "chaos/faults/fault.h"

namespace chaos::faults {

// Returns the tiers that the run's HTTP requests are sent to. Backends such as the database are not
// included, because the run cannot know which of them the application uses.
std::vector<std::string> requestTiers(const Scene& scene, const std::vector<run::Target>& targets);

// Returns the tiers that are predicted to lose a pod.
std::vector<std::string> tiersHit(const run::Status& status);

// Whether an outcome such as a failure became more than twice as frequent per request during the
// fault. `before` and `during` are its counts.
bool isMoreFrequent(int64_t before, int64_t during, const run::Measurements& all);

// Whether the requests failed more often, or were slower, than in the steady state.
bool requestsNoticed(const run::Measurements& all);

// Returns a warning unless the requests are known to use one of the `disturbed` tiers or servers.
std::string unusedWarning(const std::vector<std::string>& disturbed, const run::Status& status);

// Returns a warning if the edge caches may have served all the requests that a fault added.
std::string cachedLoadWarning(const run::Status& status);

}  // namespace chaos::faults
