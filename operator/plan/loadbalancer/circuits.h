// What the load balancers say of their circuit breakers when they are asked.
//
//   Circuits circuits = plan::circuitsOf(observed);
//   if (circuits.open > 0) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <cstddef>
#include <vector>

#include "plan/types.h"

namespace plan {

// How many balancers are in each state.
struct Circuits {
    size_t closed = 0;
    size_t halfOpen = 0;
    size_t open = 0;
    // Ready and without an answer for so long that it is no accident: they cannot be reached.
    size_t silent = 0;

    size_t known() const { return closed + halfOpen + open; }
};

// To the ready balancers of an app that has a breaker.
std::vector<PodRequest> circuitPolls(const api::ScalableApp& app, const Observed& observed);

Circuits circuitsOf(const Observed& observed);

}  // namespace plan
