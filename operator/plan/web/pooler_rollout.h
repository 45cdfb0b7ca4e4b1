// The rollout that moves the web pods to a new pooler while they hold every connection slot of the
// database. A new pod may need a connection to become ready, while the old pods wait for that pod.
// To break this deadlock, some old pods stop first.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/common/web_groups.h"
#include "plan/tier.h"

namespace plan {

// Raises `maxUnavailable` of the planned Deployment. One ready pod stops at once, and another every
// 30 s while the slots stay full and no new pod is ready. Half of the ready pods always stay.
// Returns true if the value was raised. The autoscaler must then keep its count, or more pods would
// stop.
bool freeSlotsForPooler(const api::ScalableApp& app, const WebGroup& group,
                        const Observed& observed, base::Json& deployment, TierIntents& out);

}  // namespace plan
