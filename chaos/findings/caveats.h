// Why a verdict may say less than it seems to. Thread safety: pure.
#pragma once

#include <string>
#include <vector>

#include "chaos/faults/fault.h"

namespace chaos::findings {

// Empty unless the load may never have met the fault. `fault`: null in a control run.
std::string unreachedCaveat(const api::ChaosExperimentSpec& spec, const run::Status& status,
                            const faults::Fault* fault);

// Of a run with a verdict. `app`: null if it is not known, as for a run that stored no caveats.
std::vector<std::string> caveatsOf(const api::ChaosExperimentSpec& spec, const run::Status& status,
                                   const faults::Fault* fault, const topology::App* app);

}  // namespace chaos::findings
