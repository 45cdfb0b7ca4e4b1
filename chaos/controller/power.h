// Drivers that switch a node's power or network off and on. Every cloud and data centre does this
// differently, so the administrator supplies a command:
//
//   COMMAND... off NODE      returns 0 once the node is certain to have no power
//   COMMAND... on NODE       returns 0 once the node is booting
//   COMMAND... cut NODE      returns 0 once no traffic reaches or leaves the node
//   COMMAND... heal NODE     returns 0 once the node is connected again
//
// All four must be idempotent. NODE is the name of the Kubernetes node. For examples, see
// examples/chaos/power-command.sh and `tests/cluster/cluster node`.
//
// The command is split at spaces and run without a shell. It comes from this process's flags, never
// from a cluster object. set() blocks until the command ends or times out. Its error says how the
// command ended, and the command's output goes to the log. set() is thread-safe. Calls for one node
// take turns, because a chaos run and the cleanup of leftover faults (sweep.h) may both switch it.
#pragma once

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "base/result.h"

namespace chaos {

class Power {
  public:
    virtual ~Power() = default;
    virtual base::Status set(const std::string& node, bool on, const std::stop_token& stop) = 0;
};

// The power driver and the network driver of this process. Each is null if it is not configured.
struct Drivers {
    Power* power = nullptr;
    Power* cable = nullptr;
};

struct SwitchWords {
    std::string on = "on";
    std::string off = "off";
};

class PowerCommand final : public Power {
  public:
    PowerCommand(const std::string& command, std::chrono::seconds timeout, SwitchWords words = {});
    base::Status set(const std::string& node, bool on, const std::stop_token& stop) override;

  private:
    base::Status run(std::vector<std::string> words, const std::stop_token& stop) const;

    std::vector<std::string> command_;
    std::chrono::seconds timeout_;
    SwitchWords words_;
    std::mutex mutex_;
    std::condition_variable_any freed_;
    std::set<std::string> busy_;  // the nodes that are being switched
};

// Owns the drivers that the command-line flags configure. An empty command means no driver.
class DriverCommands {
  public:
    // The timeout of one driver command, which may have to wait for a cloud provider.
    static constexpr std::chrono::seconds kTimeout{120};

    DriverCommands(const std::string& power, const std::string& network);
    Drivers drivers() const { return {.power = power_.get(), .cable = cable_.get()}; }

  private:
    std::unique_ptr<PowerCommand> power_;
    std::unique_ptr<PowerCommand> cable_;
};

}  // namespace chaos
