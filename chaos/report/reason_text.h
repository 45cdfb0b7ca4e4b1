// Derives from the sentences in a run's `reasons` what its status does not store.
#pragma once

#include <string>

#include "chaos/model/status.h"

namespace chaos::report {

// Guesses the grade of `status.reasons[index]` for a run of 0.8 or earlier, which has no `grades`.
run::Grade guessGrade(const run::Status& status, size_t index);

// Guesses `status.reason` from `status.aborted`, or returns "". Release 0.8 stores the reason of an
// early end only with the verdict, so a run that spans the upgrade lacks it.
std::string guessReasonOfEarlyEnd(const run::Status& status);

// Returns the expectation that a reason names, without its result: "lostWrites 0".
std::string expectationIn(const std::string& reason);

}  // namespace chaos::report
