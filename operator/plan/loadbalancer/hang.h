// Detects that the application hangs: a request got no response, and no web pod has responded to
// any load balancer since that request arrived. This needs no error rate, so it also works with a
// single visitor. README.md lists the HAProxy variables that supply the data.
#pragma once

#include <chrono>
#include <optional>

#include "plan/types.h"

namespace plan {

struct Hang {
    std::chrono::milliseconds lasted{};  // the time since the first hung request arrived
    bool isOutage = false;  // false while a failover or one slow request could explain the hang
};

// Returns nothing if no request has hung since the last response, or the load balancers were
// configured by an operator before 0.8.
std::optional<Hang> hangOf(const Observed& observed);

}  // namespace plan
