// Whether a run's fault may start now. A run asks at every step until the fault is injected, because
// it can wait for other runs, for the steady state and for a controller that is down.
//
//   if (auto refusal = run::whyNotCleared(run, seen)) { end the run untouched }
//
// Thread safety: pure functions.
#pragma once

#include <chrono>
#include <optional>

#include "chaos/faults/fault.h"

namespace chaos::run {

// What its origin forbids: a restore, a missing owner, an edit of its experiment, and the rules of its schedule.
std::optional<faults::Refusal> whyNotCleared(const Run& run, const Seen& seen);

// The run, or the experiment that it belongs to, has the pause annotation.
bool isOnHold(const Run& run, const Seen& seen);

// How long a run may take to start its pods and to see the steady state.
std::chrono::seconds steadyStateLimit(const Run& run, const Seen& seen);

}  // namespace chaos::run
