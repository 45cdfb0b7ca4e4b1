// Judges the request rate that the application sustained in a LoadRamp, and the time that the
// workers took to clear a QueueBurst. chaos/registry.cpp lists both expectations.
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
