// The number of requests in progress at each load balancer, for scaling by requests. Only the
// balancers of an application that scales by requests have this report.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "plan/types.h"

namespace plan {

inline constexpr const char* kLoadPoll = "loadBalancer/load";

// A balancer's current requests for web pods and canary pods. WebSockets, health checks, and
// requests for the bucket or for another region do not count.
struct LoadReport {
    int64_t inFlight = 0;      // requests that a pod is processing
    int64_t queued = 0;        // requests that wait for a pod; not part of `inFlight`
    bool breakerOpen = false;  // whether the circuit breaker is open or half-open
    bool operator==(const LoadReport&) const = default;
};

// Returns requests that poll each ready balancer for its report once a second. A changed report
// causes a reconcile only if the caller sets PodRequest::digest, which picks the part to compare.
std::vector<PodRequest> loadPolls(const Observed& observed);

std::optional<LoadReport> loadReportIn(const PodAnswer& answer);

// Returns the request totals, or nothing if the response has none. `arrived` includes rejected
// requests, and `served` counts the pods' responses with a status below 500.
std::optional<RequestTotals> requestTotalsIn(const PodAnswer& answer);

}  // namespace plan
