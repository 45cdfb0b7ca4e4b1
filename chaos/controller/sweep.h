// Takes back what faults left behind: marks and taints of nodes, cordons, power, NetworkPolicies,
// whose deadline is over or whose run is gone, finished or being deleted. It needs nothing but what
// is written on the objects themselves.
//
//   chaos::Sweep sweep(client, clock, {.power = power});
//   auto swept = sweep.once({.all = false}, stop);   // every few seconds, by the leading process
//   swept.reverted;                                  // what was taken back, for people
//
// `all` takes back everything, whatever its deadline: `kubectl scalableapp chaos abort --all`.
// `overdueBy` leaves to the chaos process what is not long overdue: the operator's own sweep.
// Thread safety: from any thread. Blocking: until answered or stopped.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "base/clock.h"
#include "chaos/controller/power.h"
#include "chaos/effects/node_mark.h"
#include "kube/client.h"

namespace chaos {

struct SweepOptions {
    bool all = false;
    std::string namespace_{};  // of NetworkPolicies; empty: all
    bool nodes = true;
    bool policies = true;
    // Deleted runs that still wait for a chaos process are let go: their marks are found without
    // them. With `all` also the others, once nothing is left to take back.
    bool runs = true;
    std::optional<std::chrono::seconds> overdueBy{};
    std::string thawImage{};  // for pods that a Freeze left stopped; empty: pods are not checked
};

struct Swept {
    std::vector<std::string> reverted;
    std::vector<std::string> problems;  // what could not be taken back, and why
};

// What is to be done about one object. It sends requests to no other namespace than this one.
struct SweepStep {
    std::string namespace_;
    std::function<void(Swept&, const std::stop_token&)> take;
};

class Sweep {
  public:
    // Without a driver, nodes that need one are left to somebody who has it.
    Sweep(kube::Client& client, const base::Clock& clock, Drivers drivers);
    Swept once(const SweepOptions& options, const std::stop_token& stop);
    // Only lists, for a caller that takes the steps side by side. They refer to this object.
    std::vector<SweepStep> find(const SweepOptions& options, Swept& out,
                                const std::stop_token& stop);

  private:
    // Why it may be taken back now; empty: its run still needs it.
    std::string due(const SweepOptions& options, const std::string& namespace_,
                    const std::string& run, const std::string& uid, base::WallTime deadline,
                    const std::stop_token& stop);
    // What keeps the switches of a node from being thrown back; empty: they are.
    std::string switchOn(const std::string& node, const effects::Mark& mark,
                         const std::stop_token& stop);
    void sweepNode(const SweepOptions& options, const kube::Object& item, Swept& out,
                   const std::stop_token& stop);
    void sweepPolicy(const SweepOptions& options, const kube::Object& item, Swept& out,
                     const std::stop_token& stop);
    void sweepFrozenPod(const SweepOptions& options, const kube::Object& item, Swept& out,
                        const std::stop_token& stop);
    void letGoOfRun(const SweepOptions& options, const kube::Object& item, Swept& out,
                    const std::stop_token& stop);

    kube::Client& client_;
    const base::Clock& clock_;
    Drivers drivers_;
};

}  // namespace chaos
