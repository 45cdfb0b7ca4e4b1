// Derives findings, which are named weaknesses of the application, from a run's measurements.
//
// Each check has a file in this folder, a line in checks.h and a line in the table of findings.cpp.
// A check relies only on observed behaviour, and reports nothing if another cause would look the
// same.
#pragma once

#include <string_view>
#include <vector>

#include "chaos/faults/fault.h"

namespace chaos::findings {

struct Observation {
    const api::ChaosExperimentSpec& spec;
    const run::Status& status;  // must have `intentAt`, `observedUntil` and `measurements`
    const faults::Fault& fault;
    const topology::App& app;
    const probe::Series& series;  // `header` is unset if the measurements cannot be trusted
};

// Returns `known` plus the new findings of all checks, the most severe first.
std::vector<run::Finding> withNewFindings(std::vector<run::Finding> known, const Observation& seen);

// Returns a finding's position in the order of severity, most severe first. Unknown ones come last.
size_t rankOf(std::string_view reason);

}  // namespace chaos::findings
