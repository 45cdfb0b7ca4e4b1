// Tracks the evidence that a run's own action killed a target pod. Recovery times start at the
// observed death, not at the delete request, because a pod keeps serving during its grace period.
#pragma once

#include <vector>

#include "chaos/model/status.h"
#include "chaos/topology/topology.h"

namespace chaos::faults {

enum class Look { Apply, Wait };

// Returns the pod among `pods` that `evidence` is about, or null if it is not there.
const topology::Pod* podOf(const run::Evidence& evidence, const std::vector<topology::Pod>& pods);

// Updates the evidence for one target pod. `pods` must have been listed after the chaos run saved
// its targets. Returns Apply if the pod still has to be deleted or evicted. If the pod disappears
// before the API server confirms the run's deletion, something else may have removed it, so the
// evidence becomes Hit::Missed.
Look look(run::Evidence& evidence, const std::vector<topology::Pod>& pods, base::WallTime intentAt,
          base::WallTime now);

}  // namespace chaos::faults
