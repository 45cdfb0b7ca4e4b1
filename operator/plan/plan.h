// The heart: what must be so, given what is asked and what is seen. Pure: no I/O, no clock, no
// randomness; the same input gives the same output, so every decision is a table test, and
// `kubectl scalableapp plan` shows offline exactly what the operator would do.
//
//   plan::Observed seen{.children = snapshot, .now = clock.wall()};
//   plan::Plan plan = plan::planApp(app, seen);
//   // reconcile/ applies plan.intents, sets plan.scales, removes plan.removals, writes plan.status
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "plan/types.h"

namespace plan {

// The polls whose answers planApp() needs. `observed` has no answers yet.
std::vector<PodRequest> pollsOf(const api::ScalableApp& app, const Observed& observed);

Plan planApp(const api::ScalableApp& app, const Observed& observed);

struct Objects {
    std::vector<Intent> intents;
    std::vector<std::string> refusals;  // as Plan's: the objects of those tiers are missing
};

// Only the objects, without any cluster and with the counts written into them: what `plan -f`
// prints and `kubectl apply` would take.
Objects objectsOf(const api::ScalableApp& app);

}  // namespace plan
