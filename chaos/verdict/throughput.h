// The expectations about throughput: the rate that held in a LoadRamp, and the time in which the
// workers cleared a QueueBurst. Both are entries in chaos/registry.cpp.
#pragma once

#include <string>
#include <vector>

#include "chaos/verdict/expectations.h"

namespace chaos::verdict {

bool asksMinRate(const api::ChaosExperimentSpec& spec);
std::vector<Assertion> judgeMinRate(const Case& of);
bool asksBacklogCleared(const api::ChaosExperimentSpec& spec);
std::vector<Assertion> judgeBacklogCleared(const Case& of);

// Describes a ramp step's outcome, such as "held" or "exceeded the latency bound".
const char* stepOutcomeText(probe::StepOutcome outcome);

}  // namespace chaos::verdict
