// Checks whether a chaos run may inject its fault now. The check is repeated until the injection,
// because the result can change meanwhile: the run may wait for other runs or for the application's
// steady state, or the chaos controller may be down for a while.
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
