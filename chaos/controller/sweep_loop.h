// Runs the sweep (sweep.h) every few seconds while this process is the leader, and reports the
// results in the log and the metrics. The chaos controller sweeps everything that runs left behind.
// If the chart allows it, the operator sweeps what is long overdue, in case no chaos controller
// runs. Construct the loop before the manager's run(), and keep it alive until run() returns.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "chaos/controller/sweep.h"
#include "runtime/manager.h"

namespace chaos {

struct SweepLoopOptions {
    std::vector<std::string> namespaces;  // empty for all namespaces
    SweepOptions sweep;                   // the loop sets `sweep.namespace_`
    std::chrono::seconds every{5};
};

class SweepLoop {
  public:
    SweepLoop(runtime::Manager& manager, SweepLoopOptions options, Drivers drivers);
    SweepLoop(const SweepLoop&) = delete;
    SweepLoop& operator=(const SweepLoop&) = delete;

  private:
    void run(runtime::Metrics& metrics, const std::stop_token& stop);

    SweepLoopOptions options_;
    Sweep sweep_;
};

}  // namespace chaos
