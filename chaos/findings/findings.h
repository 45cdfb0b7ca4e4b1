// From what a run has measured to the weaknesses of the application, by name.
//
//   status.findings = findings::withNewFindings(status.findings, {spec, status, fault, app, series});
//
// A check is one file in this folder, one line in checks.h and one in the table of findings.cpp. It
// rests on behaviour alone, and says nothing if another cause would look the same.
// Thread safety: pure.
#pragma once

#include <string_view>
#include <vector>

#include "chaos/faults/fault.h"

namespace chaos::findings {

struct Observation {
    const api::ChaosExperimentSpec& spec;
    const run::Status& status;  // with `intentAt`, `observedUntil` and `measurements`
    const faults::Fault& fault;
    const topology::App& app;
    const probe::Series& series;  // without a header if it cannot be trusted
};

// `known` and what the checks find in addition, the worst first.
std::vector<run::Finding> withNewFindings(std::vector<run::Finding> known, const Observation& seen);

// Lower is worse. A reason of a later release comes last.
size_t rankOf(std::string_view reason);

}  // namespace chaos::findings
