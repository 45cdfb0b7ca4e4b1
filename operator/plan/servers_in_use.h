// A server that is no longer planned stays while a pod of the application names its Secret.
//
//   for (const auto& server : plan::droppedServersInUse(app, observed, intents)) { ... }
//
// release/outgoing.h keeps planning what a stored release needs. This covers the pods that belong to no such
// release: those of an earlier candidate, a running job, and the clients of a dropped pooler.
// Thread safety: a pure function.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/plan.h"
#include "plan/tier.h"

namespace plan {

struct ServerInUse {
    std::vector<const base::Json*> objects;
    Warning warning;
};

// `intents`: what all tiers ask for.
std::vector<ServerInUse> droppedServersInUse(const api::ScalableApp& app, const Observed& observed,
                                             const std::vector<Intent>& intents);

}  // namespace plan
