// What fails a run whatever it expects: harm that lasts, and a closing check that does not pass.
// Thread safety: pure.
#pragma once

#include <string>
#include <vector>

#include "chaos/verdict/expectations.h"

namespace chaos::verdict {

// None if the application works again.
std::vector<Assertion> judgeRecovery(const Case& of);
// None if the run had no closing check.
std::vector<Assertion> judgeClosingCheck(const Case& of);

bool asksNoFindings(const api::ChaosExperimentSpec& spec);
std::vector<Assertion> judgeNoFindings(const Case& of);

// "2 web pods", "1 pod of the worker mail"
std::string replacedPods(const run::Repair& repair);
// "571 journeys order succeeded, and the count of the step done rose by 534"
std::string countText(const run::ClosingCount& count);
// "75 s after the recovery". Precondition: status.recovery.
std::string afterRecovery(const run::Status& status);

}  // namespace chaos::verdict
