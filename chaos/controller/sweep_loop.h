// Runs the sweep (sweep.h), which reverts what faults have left behind, such as taints. It runs
// every few seconds while this process is the leader, and reports to the log and the metrics. The
// chaos controller reverts all leftovers. The operator is a fallback, if the Helm chart allows
// that: it reverts only faults that are long past their deadline. Create the loop before calling
// the manager's run(), and keep it alive until run() returns.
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
