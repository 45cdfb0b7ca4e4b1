// Measures an application's load from the metrics API and from each server pod's counters (Meter).
// Rates need a second call of read(), some seconds after the first. It is not thread-safe.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "cli/common/command.h"
#include "cli/load/load.h"
#include "cli/load/meter.h"
#include "cli/status/status_reader.h"

namespace cli::load {

// The most pods whose counters are read. Each needs a kubectl process on the user's machine.
inline constexpr size_t kMostMeters = 48;

class LoadReader {
  public:
    // Rates are averages over `window`.
    LoadReader(const Session& session, const Globals& globals, std::chrono::seconds window);

    Load read(const AppSnapshot& snapshot);

  private:
    Usage readUsage(const AppSnapshot& snapshot, Load& load);
    void readNodes(Usage& usage);

    kube::Client& client_;
    base::Result<Kubectl> kubectl_;
    std::chrono::seconds window_;
    std::map<std::string, std::unique_ptr<Meter>> meterByPodUid_;
    std::map<std::string, double> cpuShareOfNode_;
    std::chrono::steady_clock::time_point nextNodeReading_;
};

}  // namespace cli::load
