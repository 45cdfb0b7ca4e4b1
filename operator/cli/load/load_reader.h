// Keeps a meter on each server of an application, and adds what the metrics API knows.
//
//   load::LoadReader reader(session, globals, 10s);
//   load::Load load = reader.read(status);   // rates need a second call, some seconds later
//
// Thread safety: none. Blocking: requests to the API server.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "cli/common/command.h"
#include "cli/load/load.h"
#include "cli/load/meter.h"
#include "cli/status/status_reader.h"

namespace cli::load {

// Each one is a kubectl process on the user's machine.
inline constexpr size_t kMostMeters = 48;

class LoadReader {
  public:
    // Rates are averages over `window`.
    LoadReader(const Session& session, const Globals& globals, std::chrono::seconds window);

    Load read(const AppStatus& status);

  private:
    Usage readUsage(const AppStatus& status, Load& load);
    void readNodes(Usage& usage);

    kube::Client& client_;
    base::Result<Kubectl> kubectl_;
    std::chrono::seconds window_;
    std::map<std::string, std::unique_ptr<Meter>> meterByPodUid_;
    std::map<std::string, double> cpuShareOfNode_;
    std::chrono::steady_clock::time_point nextNodeReading_;
};

}  // namespace cli::load
