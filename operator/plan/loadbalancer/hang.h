// Detects that the application hangs: visitors get no response, and no web pod has responded to any
// load balancer since. The detection needs no error rate, so it also works with a single visitor.
// README.md lists the HAProxy variables behind it.
#pragma once

#include <chrono>
#include <optional>

#include "plan/types.h"

namespace plan {

struct Hang {
    std::chrono::milliseconds lasted{};  // the time since the first hung request arrived
    bool isOutage = false;  // false while a failover or one slow export could explain the hang
};

// Returns nothing if no request has hung since the last response, or the balancers predate 0.8.
std::optional<Hang> hangOf(const Observed& observed);

}  // namespace plan
