// Checks whether the application has been in its steady state for long enough to start the fault.
#pragma once

#include <optional>
#include <string>

#include "chaos/faults/fault.h"

namespace chaos::run {

struct SteadyLook {
    // True if the application is healthy (whyUnhealthy), the fault's preconditions hold, and the
    // probes' reports have no gap. Otherwise the wait for the steady state starts over.
    bool well = false;
    std::string reason;  // the CamelCase reason for `problem`
    // Why the fault may not start yet. Empty once the application has been healthy for long enough.
    std::string problem;
};

// Returns why the application itself is unhealthy, regardless of its traffic, or "" if it is
// healthy.
std::string whyUnhealthy(const api::ChaosExperimentSpec& spec, const Seen& seen);

// Evaluates the steady state. `unprepared` is set if a precondition of the fault is not met yet.
SteadyLook steadyState(const api::ChaosExperimentSpec& spec, const Status& status, const Seen& seen,
                       const std::optional<faults::Refusal>& unprepared = {});

}  // namespace chaos::run
