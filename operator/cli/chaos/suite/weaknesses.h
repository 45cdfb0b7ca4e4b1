// The parts of a suite that test the user's program rather than the servers.
#pragma once

#include <vector>

#include "cli/chaos/suite/derive.h"

namespace cli::suite {

// Adds `web-rollout`, `cache-flush` if there is a cache, and `load-ramp` if a ramp rate is set.
void addWeaknessExperiments(const Subject& subject, const Load& load, std::vector<Experiment>& out);

// Lets an experiment replace pods that stay broken, and extends its time limit for those repairs
// and for the closing check. A healthy application needs none of the extra time.
void allowForRepairs(const Subject& subject, const Load& load, base::Json& spec);

}  // namespace cli::suite
