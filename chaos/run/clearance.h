// Checks whether a run's fault may start now. A run repeats the check at every step until it
// injects the fault, because it may have waited for other runs, the steady state or a stopped
// controller.
#pragma once

#include <chrono>
#include <optional>

#include "chaos/faults/fault.h"

namespace chaos::run {

// Returns a refusal if the run was restored from a backup, has lost its owner, belongs to an
// experiment that was edited, or is forbidden by its schedule.
std::optional<faults::Refusal> whyNotCleared(const Run& run, const Seen& seen);

// Whether the run, or the experiment that it belongs to, has the pause annotation.
bool isOnHold(const Run& run, const Seen& seen);

// How long a run may take to start its pods and to see the steady state.
std::chrono::seconds steadyStateLimit(const Run& run, const Seen& seen);

}  // namespace chaos::run
