// How many requests each load balancer has under way, for scaling by requests.
//
//   auto polls = plan::loadPolls(observed);
//   for (const auto& [pod, answer] : plan::answersTo(observed, plan::kLoadPoll)) {
//       if (const auto report = plan::loadReportIn(*answer)) { ... }
//   }
//
// Only the balancers of an application that scales by requests have the report.
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "plan/types.h"

namespace plan {

inline constexpr const char* kLoadPoll = "loadBalancer/load";

// Requests for web pods and canary pods. WebSockets, health checks, and requests for the bucket or
// for another region do not count.
struct LoadReport {
    int64_t inFlight = 0;      // at a pod
    int64_t queued = 0;        // waiting for a pod; not part of `inFlight`
    bool breakerOpen = false;  // or half-open
    bool operator==(const LoadReport&) const = default;
};

// To the ready balancers, every second. Their digest ignores the body; the caller may replace it.
std::vector<PodRequest> loadPolls(const Observed& observed);

// Empty: it is not the answer of a balancer with the report.
std::optional<LoadReport> loadReportIn(const PodAnswer& answer);

// Rejected requests have arrived too. Served are those that a pod answered with a status below 500.
// Empty: the answer has no such totals.
std::optional<RequestTotals> requestTotalsIn(const PodAnswer& answer);

}  // namespace plan
