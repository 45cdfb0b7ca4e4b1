// Checks whether the application has been in its steady state for long enough to start the fault.
#pragma once

#include <optional>
#include <string>

#include "chaos/faults/fault.h"

namespace chaos::run {

struct SteadyLook {
    // True if the application is Ready, has spec.steadyState.minimumReady pods, and was observed
    // without a gap. Otherwise the steady state starts over.
    bool well = false;
    std::string reason;  // the CamelCase reason for `problem`
    // What still prevents the fault. Empty once the hold time is complete.
    std::string problem;
};

// Returns why the application itself is unhealthy, regardless of its traffic, or "" if it is
// healthy.
std::string whyUnhealthy(const api::ChaosExperimentSpec& spec, const Seen& seen);

// Evaluates the steady state. `unprepared` is what the fault itself still waits for.
SteadyLook steadyState(const api::ChaosExperimentSpec& spec, const Status& status, const Seen& seen,
                       const std::optional<faults::Refusal>& unprepared = {});

}  // namespace chaos::run
