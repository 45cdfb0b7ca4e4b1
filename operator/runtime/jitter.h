// Random jitter for delays. Callers take it as a function, so that tests can supply fixed values.
#pragma once

#include <functional>

namespace runtime {

// Returns a function that yields a new random number in [0, 1) on each call. It is not thread-safe.
std::function<double()> randomJitter();

}  // namespace runtime
