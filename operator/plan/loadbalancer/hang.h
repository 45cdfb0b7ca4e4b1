// Whether the application hangs: visitors wait in vain, and no load balancer has had an answer from
// a web pod since. It needs no rate, so it also works for a site with a single visitor.
//
//   if (const auto hang = plan::hangOf(observed); hang && hang->isOutage) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <chrono>
#include <optional>

#include "plan/types.h"

namespace plan {

struct Hang {
    std::chrono::milliseconds lasted{};  // since the first of those requests arrived
    bool isOutage = false;               // false: a failover or one slow export could explain it
};

// Empty: no request has hung since the last answer, or the balancers are older than 0.8.
std::optional<Hang> hangOf(const Observed& observed);

}  // namespace plan
