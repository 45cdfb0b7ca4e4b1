// Handles stop signals, so that the chaos tool's pods can report their results before they exit.
#pragma once

#include <csignal>
#include <functional>

namespace chaos::probe {

// Blocks SIGTERM and SIGINT, for a program that starts a thread before it can call stopOnSignal().
// Otherwise that thread could receive the signal, and the program would not stop cleanly.
sigset_t blockStopSignals();

// Calls `stop` on a background thread at the first SIGTERM or SIGINT. Call this once from main,
// before other threads start.
void stopOnSignal(std::function<void()> stop);

}  // namespace chaos::probe
