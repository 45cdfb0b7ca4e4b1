// The states of the circuit breakers, as the operator polls them from the load balancers.
#pragma once

#include <cstddef>
#include <vector>

#include "plan/types.h"

namespace plan {

// The number of load balancers whose circuit breaker is in each state.
struct Circuits {
    size_t closed = 0;
    size_t halfOpen = 0;
    size_t open = 0;
    // The number of ready balancers that have not responded for so long that they count as
    // unreachable.
    size_t silent = 0;

    size_t known() const { return closed + halfOpen + open; }
};

// Returns the requests for each ready balancer's circuit state; none without a circuit breaker.
std::vector<PodRequest> circuitPolls(const api::ScalableApp& app, const Observed& observed);

Circuits circuitsOf(const Observed& observed);

}  // namespace plan
