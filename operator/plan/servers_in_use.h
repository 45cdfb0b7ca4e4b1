// Keeps a server, such as the database, that was dropped from the spec while a pod of the
// application still uses the server's Secret.
//
// release/outgoing.h keeps servers for the release that is being replaced. This file covers other
// pods: those of a superseded rollout, running jobs, and the clients of a dropped pooler.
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
