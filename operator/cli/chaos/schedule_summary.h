// A ChaosSchedule in one line, for `status`, `check` and the live page.
//
//   for (const auto& one : cli::readSchedules(client, "ns", "shop", now)) { one.line; one.problem; }
//
// Thread safety: none. Blocking: one request.
#pragma once

#include <string>
#include <vector>

#include "base/clock.h"
#include "base/json_fwd.h"
#include "chaos/model/recovery.h"

namespace kube {
class Client;
}

namespace cli {

struct ScheduleSummary {
    std::string name;     // empty: the schedules could not be read, and `line` says so
    std::string line;     // "nightly: Resilient at TIME, next at TIME"
    std::string problem;  // why it needs attention; empty: it does not
    // Of its last conclusive run. They are no `problem`.
    std::vector<chaos::run::Finding> findings = {};
    std::vector<std::string> caveats = {};

    // A line for each of them.
    std::vector<std::string> notes() const;
};

ScheduleSummary summaryOfSchedule(const base::Json& schedule, base::WallTime now);

// An empty `namespace_` or `app` means all.
std::vector<ScheduleSummary> readSchedules(kube::Client& client, const std::string& namespace_,
                                           const std::string& app, base::WallTime now);

}  // namespace cli
