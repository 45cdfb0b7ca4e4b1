// Judges `expectations.journeys`. Thread safety: pure.
#pragma once

#include <vector>

#include "chaos/verdict/expectations.h"

namespace chaos::verdict {

bool asksJourneys(const api::ChaosExperimentSpec& spec);
std::vector<Assertion> judgeJourneys(const Case& of);

}  // namespace chaos::verdict
