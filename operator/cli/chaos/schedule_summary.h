// Summarizes a ChaosSchedule in one line, for `status`, `check` and the live page.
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
    std::string name;     // empty if reading the schedules failed; `line` then has the error
    std::string line;     // for example "nightly: Resilient at TIME, next at TIME"
    std::string problem;  // why the schedule needs attention; empty if it does not
    // The weaknesses that the last conclusive run found, and the caveats on its verdict. Neither
    // counts as a `problem`.
    std::vector<chaos::run::Finding> findings = {};
    std::vector<std::string> caveats = {};

    std::vector<std::string> notes() const;
};

ScheduleSummary summaryOfSchedule(const base::Json& schedule, base::WallTime now);

// Reads and summarizes the schedules. An empty `namespace_` or `app` matches all.
std::vector<ScheduleSummary> readSchedules(kube::Client& client, const std::string& namespace_,
                                           const std::string& app, base::WallTime now);

}  // namespace cli
