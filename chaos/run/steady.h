// Is the application in its steady state, and has it been so long enough to disturb it?
//
//   SteadyLook look = run::steadyState(spec, status, seen);
//   look.well      // as far as the application itself goes, now
//   look.problem   // what is missing for the fault, empty when the hold time is complete
//
// Thread safety: pure.
#pragma once

#include <optional>
#include <string>

#include "chaos/faults/fault.h"

namespace chaos::run {

struct SteadyLook {
    // Ready, enough pods where spec.steadyState.minimumReady asks for them, and nothing unseen:
    // otherwise the steady state begins anew.
    bool well = false;
    std::string reason;  // CamelCase of what is missing
    std::string problem;
};

// Of the application itself, whatever its traffic shows. Empty: it is well.
std::string whyUnwell(const api::ChaosExperimentSpec& spec, const Seen& seen);

// `unprepared`: what the fault itself still waits for.
SteadyLook steadyState(const api::ChaosExperimentSpec& spec, const Status& status, const Seen& seen,
                       const std::optional<faults::Refusal>& unprepared = {});

}  // namespace chaos::run
