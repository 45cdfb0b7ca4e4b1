// Checks whether an experiment may run at all, before any pods are examined. Each refusal says what
// to change. The fault itself predicts its effect on the pods (faults/fault.h).
#pragma once

#include <optional>

#include "chaos/faults/fault.h"
#include "chaos/model/seen.h"

namespace chaos::predict {

using faults::Refusal;

// Returns a refusal if the application is off limits, for example because it has not opted in.
std::optional<Refusal> permission(const run::Run& run, const run::Seen& seen);

// Returns a refusal if the spec cannot give a result in any cluster state: its expectations are
// missing or contradictory, its traffic is too light, or this installation cannot inject its fault.
std::optional<Refusal> feasibility(const run::Run& run, const run::Site& site);

// Returns a refusal if an expectation does not apply to this application, such as one about an
// autoscaler that it lacks.
std::optional<Refusal> answerable(const run::Run& run, const run::Seen& seen);

// Returns the run's fault, or null for an unknown type. A run without a fault gets faults::none().
const faults::Fault* faultOf(const run::Run& run);

}  // namespace chaos::predict
