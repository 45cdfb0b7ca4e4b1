// A steady clock that keeps running while the machine is suspended. std::chrono::steady_clock stops
// then, so a leader that wakes up would rely on a lease that has expired and been taken over.
#pragma once

#include "base/clock.h"

namespace runtime {

// Its steady() has a different epoch than that of base::systemClock(), so do not mix the two.
const base::Clock& bootClock();

}  // namespace runtime
