// Caveats explain why a verdict may prove less than it seems to.
#pragma once

#include <string>
#include <vector>

#include "chaos/faults/fault.h"

namespace chaos::findings {

// Returns a caveat if the test requests may never have used the part that the fault broke. `fault`
// is null in a control run, which injects no fault.
std::string unreachedCaveat(const api::ChaosExperimentSpec& spec, const run::Status& status,
                            const faults::Fault* fault);

// Returns all caveats of a run that has a verdict. `app` is null if the application is unknown, as
// when the caveats are recomputed for a stored run.
std::vector<std::string> caveatsOf(const api::ChaosExperimentSpec& spec, const run::Status& status,
                                   const faults::Fault* fault, const topology::App* app);

}  // namespace chaos::findings
