// Tracks what happens to the user's programs, which are the web pods and the workers, during a
// fault. A run calls notePodChanges() and noteBacklogs() at every poll once its fault starts, and
// noteBacklogs() in the steady state too.
#pragma once

#include <vector>

#include "chaos/model/seen.h"

namespace chaos::run {

// Returns the web and worker pods, or only the twin if the run has one, as its fault hits no other.
std::vector<topology::Pod> programsOf(const Seen& seen, const Status& status);

// Whether the pod was created at or after `moment`, to the whole second of API timestamps.
bool isNewerThan(const topology::Pod& pod, base::WallTime moment);

// Returns the web and worker pods that were ready before the fault, are not targets, and are
// unready.
std::vector<topology::Pod> unreadyBystanders(const Seen& seen, const Status& status);

void notePodChanges(const Seen& seen, Status& status);

// Whether the container exited by itself. An exit long after the pod became unready is attributed
// to the liveness probe.
bool hasCrashed(const PodChange& pod);

void noteBacklogs(const Seen& seen, Status& status);

// Whether a backlog has not shrunk for a while, although many jobs have arrived or some still do.
bool isPilingUp(const Backlog& backlog, base::WallTime now);

}  // namespace chaos::run
