// What happens to the user's programs, the web pods and the workers, while a run disturbs any tier.
//
//   run::notePodChanges(seen, status);   // at every look after the intent
//   run::noteBacklogs(seen, status);     // and in the steady state
//
// Thread safety: pure.
#pragma once

#include <vector>

#include "chaos/model/seen.h"

namespace chaos::run {

// The twin alone, if the run has one: its fault reaches no other pod.
std::vector<topology::Pod> programsOf(const Seen& seen, const Status& status);

// The API server's timestamps have whole seconds.
bool isNewerThan(const topology::Pod& pod, base::WallTime moment);

// Those that were ready before the fault, that it did not hit, and that are not ready now.
std::vector<topology::Pod> unreadyBystanders(const Seen& seen, const Status& status);

void notePodChanges(const Seen& seen, Status& status);

// Whether the container ended by itself. A liveness probe ends it only long after it became unready.
bool hasCrashed(const PodChange& pod);

void noteBacklogs(const Seen& seen, Status& status);

// No job has left for a while, although many have arrived or some still do.
bool isPilingUp(const Backlog& backlog, base::WallTime now);

}  // namespace chaos::run
