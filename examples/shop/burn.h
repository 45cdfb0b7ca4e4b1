// Generates CPU load for an autoscaler to react to.
#pragma once

#include <chrono>

namespace shop {

// Blocks until the calling thread has used `cpuTime` of CPU time. On a throttled or busy machine
// the call takes longer, but the amount of work stays the same.
void burn(std::chrono::milliseconds cpuTime);

}  // namespace shop
