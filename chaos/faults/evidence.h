// Tracks the evidence that a run's own action killed a target pod. Recovery times start at the
// observed death, not at the delete request, because a pod keeps serving during its grace period.
#pragma once

#include <vector>

#include "chaos/model/status.h"
#include "chaos/topology/topology.h"

namespace chaos::faults {

enum class Look { Apply, Wait };

// Returns the evidence's target among `pods`, or null if it is not there.
const topology::Pod* podOf(const run::Evidence& evidence, const std::vector<topology::Pod>& pods);

// Updates one target's evidence from `pods`, which were listed after the run saved its targets.
// Returns Apply if the target still has to be deleted or evicted. A target that disappears before
// the run sees its own delete counts as Missed, because something else may have removed it.
Look look(run::Evidence& evidence, const std::vector<topology::Pod>& pods, base::WallTime intentAt,
          base::WallTime now);

}  // namespace chaos::faults
