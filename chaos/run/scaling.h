// Times the autoscaler's reaction to added load: the metric rises, the desired replicas rise, the
// pods become ready, and latency recovers. It also records overshoot, flapping and the later
// scale-down.
//
// A run calls beginScaling() at the fault's start, watchScaling() at every poll, and
// finishScaling() once it has read the logs. The start of the load and the recovery of latency use
// the probe's clock. The other times are the controller's, and are precise to a second.
#pragma once

#include "chaos/model/seen.h"

namespace chaos::run {

void beginScaling(Status& status, int64_t asked);
// `asked` is the desired number of replicas, and `ready` is the number of pods that serve now.
void watchScaling(Status& status, const Seen& seen, int64_t asked, int64_t ready);

// Records when latency recovered. From that time to the end of the load, no second's p99 exceeds
// twice the p99 before the fault, or 100 ms if that is more.
void finishScaling(Status& status, const probe::Series& series, const probe::Series& step);

}  // namespace chaos::run
