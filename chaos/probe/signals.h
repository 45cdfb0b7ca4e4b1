// How a program that a run sends is ended: by a signal, after which it still tells what it saw.
//
//   chaos::probe::stopOnSignal([&] { visitors.stop(); });    // before any other thread
//
// Thread safety: called once, from main; `stop` is called from a thread of its own, which ends with
// the process.
#pragma once

#include <csignal>
#include <functional>

namespace chaos::probe {

// For a program that starts a thread before it can call stopOnSignal(). A thread that has not
// blocked these signals may receive them instead, and then nothing stops in order.
sigset_t blockStopSignals();

// At the first SIGTERM or SIGINT.
void stopOnSignal(std::function<void()> stop);

}  // namespace chaos::probe
