// Judges a run's measurements against `spec.expectations.journeys`.
#pragma once

#include <vector>

#include "chaos/verdict/expectations.h"

namespace chaos::verdict {

bool asksJourneys(const api::ChaosExperimentSpec& spec);
std::vector<Assertion> judgeJourneys(const Case& of);

}  // namespace chaos::verdict
