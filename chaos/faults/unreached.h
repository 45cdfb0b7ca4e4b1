// Whether a run's load has met its fault. A good verdict says little if it has not.
//
//   status.requestTiers = faults::requestTiers(scene, plan.targets);   // with the intent
//   auto warning = faults::unusedWarning({"Database"}, status);        // once it has measurements
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "chaos/faults/fault.h"

namespace chaos::faults {

// The tiers that the run's requests are sent to. What the application uses to answer them is not known.
std::vector<std::string> requestTiers(const Scene& scene, const std::vector<run::Target>& targets);

// The tiers that lose a pod, by the prediction.
std::vector<std::string> tiersHit(const run::Status& status);

// Whether something was more than twice as frequent during the fault as in the steady state.
bool isMoreFrequent(int64_t before, int64_t during, const run::Measurements& all);

// Whether the requests failed more often, or were slower, than in the steady state.
bool requestsNoticed(const run::Measurements& all);

// A warning unless the requests are known to use one of the `disturbed` tiers or servers.
std::string unusedWarning(const std::vector<std::string>& disturbed, const run::Status& status);

// A warning if the edges may have answered all the requests that a fault has added.
std::string cachedLoadWarning(const run::Status& status);

}  // namespace chaos::faults
