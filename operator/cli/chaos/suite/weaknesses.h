// The parts of a suite that test the user's program rather than the servers.
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "cli/chaos/suite/derive.h"

namespace cli::suite {

// `web-rollout`, `cache-flush`, and `load-ramp` if the load asks for it.
void addWeaknessExperiments(const Subject& subject, const Load& load, std::vector<Experiment>& out);

// Lets an experiment replace pods that stay broken, and adds the time for that and for the closing
// check to its limit. A healthy application needs none of that time.
void allowForRepairs(const Subject& subject, const Load& load, base::Json& spec);

}  // namespace cli::suite
