// Judges two problems that fail a chaos run regardless of its expectations: damage that outlasts
// the fault, and a failed closing check. That check is a journey (a simulated visit) that verifies
// the application after the load has ended.
#pragma once

#include <string>
#include <vector>

#include "chaos/verdict/expectations.h"

namespace chaos::verdict {

// Judges damage that outlasts the fault. Returns no assertions if the application works again.
std::vector<Assertion> judgeRecovery(const Case& of);
// Judges the closing check. Returns no assertions if the run has none.
std::vector<Assertion> judgeClosingCheck(const Case& of);

bool asksNoFindings(const api::ChaosExperimentSpec& spec);
std::vector<Assertion> judgeNoFindings(const Case& of);

// Describes the pods that a repair replaced, such as "2 web pods" or "1 pod of the worker mail".
std::string replacedPods(const run::Repair& repair);
// Describes how many journeys succeeded, and by how much the application's own counter rose.
std::string countText(const run::ClosingCount& count);
// Returns text such as "75 s after the recovery". Requires status.recovery.
std::string afterRecovery(const run::Status& status);

}  // namespace chaos::verdict
