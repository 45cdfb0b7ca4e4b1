// Ends all chaos before the Helm release is uninstalled, so that no fault outlives the controller
// that could revert it. The chart's hook runs this as `scalableapp-chaos --abort-all`.
//
// Every run is aborted, and the chaos controller gets kPatience to end the runs. This class then
// reverts whatever remains, or everything if no controller is running. All calls block, and must
// come from one thread.
#pragma once

#include <chrono>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "base/clock.h"
#include "chaos/controller/sweep.h"

namespace chaos {

class Farewell {
  public:
    static constexpr std::chrono::seconds kPatience{30};

    // An empty `namespaces` means all namespaces.
    Farewell(kube::Client& client, const base::Clock& clock, std::vector<std::string> namespaces,
             const SweepOptions& sweep, Drivers drivers);

    // Returns a message for each thing that is still pending, or none once all faults are reverted.
    std::vector<std::string> look(const std::stop_token& stop);
    // Calls look() every second and logs what is pending. Returns false if `stop` ends the wait.
    bool wait(const std::stop_token& stop);

  private:
    std::vector<std::string> notEnded(const std::stop_token& stop);
    std::vector<std::string> takeBack(const std::stop_token& stop);

    kube::Client& client_;
    const base::Clock& clock_;
    std::vector<std::string> namespaces_;
    SweepOptions everything_;
    Sweep sweep_;
    std::optional<base::SteadyTime> since_;
};

}  // namespace chaos
