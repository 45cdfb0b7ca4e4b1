// Judges the problems that fail a run regardless of its expectations: lasting harm, and a closing
// check that does not pass.
#pragma once

#include <string>
#include <vector>

#include "chaos/verdict/expectations.h"

namespace chaos::verdict {

// Judges lasting harm. Returns no assertions if the application works again.
std::vector<Assertion> judgeRecovery(const Case& of);
// Judges the closing check. Returns no assertions if the run has none.
std::vector<Assertion> judgeClosingCheck(const Case& of);

bool asksNoFindings(const api::ChaosExperimentSpec& spec);
std::vector<Assertion> judgeNoFindings(const Case& of);

// Describes the pods that a repair replaced, such as "2 web pods" or "1 pod of the worker mail".
std::string replacedPods(const run::Repair& repair);
// Returns text such as "571 journeys order succeeded, and the count of the step done rose by 534".
std::string countText(const run::ClosingCount& count);
// Returns text such as "75 s after the recovery". Requires status.recovery.
std::string afterRecovery(const run::Status& status);

}  // namespace chaos::verdict
