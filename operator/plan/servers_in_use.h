// Keeps a server that is no longer in the spec while a pod of the application still uses its
// Secret.
//
// release/outgoing.h keeps the servers that a stored release needs. This file covers the other
// pods: those of an earlier candidate release, a running job, and the clients of a dropped pooler.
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

// Returns the dropped servers that have to stay. `intents` are the planned objects of all tiers.
std::vector<ServerInUse> droppedServersInUse(const api::ScalableApp& app, const Observed& observed,
                                             const std::vector<Intent>& intents);

}  // namespace plan
