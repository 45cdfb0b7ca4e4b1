// What is done instead of chaos before its release goes, so that no fault outlives whoever could
// take it back: `scalableapp-chaos --abort-all`, the chart's hook.
//
//   chaos::Farewell farewell(client, clock, {}, {.nodes = true, .policies = true}, drivers);
//   farewell.wait(stop);     // true: nothing holds anything any more
//
// Every run is asked to end. The process that drives them has kPatience to do so; what it leaves,
// or all where there is none any more, is taken back from here.
// Thread safety: one thread. Blocking: until answered or stopped.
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

    // `namespaces`: empty: all.
    Farewell(kube::Client& client, const base::Clock& clock, std::vector<std::string> namespaces,
             const SweepOptions& sweep, Drivers drivers);

    // What is still to be waited for, for people; empty: nothing holds anything any more.
    std::vector<std::string> look(const std::stop_token& stop);
    // Looks every second, and tells the log of what it waits for. False: stopped before the end.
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
