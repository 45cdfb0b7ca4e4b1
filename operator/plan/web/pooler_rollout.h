// The rollout that moves the web pods to a new pooler while they hold every connection slot of the
// database. A new pod that needs a connection to become ready would wait for the old pods, and they
// for it, so some old pods go first.
//
//   const bool isFreeing = plan::freeSlotsForPooler(app, group, observed, deployment, intents);
//
// Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/common/web_groups.h"
#include "plan/tier.h"

namespace plan {

// Raises `maxUnavailable` of the planned Deployment. One ready pod goes at once, and another every
// 30 s while the slots stay full and no new pod is ready. Half of the ready pods always stay.
// True if it did. The autoscaler must then keep its count, or the pods that should stay would go too.
bool freeSlotsForPooler(const api::ScalableApp& app, const WebGroup& group,
                        const Observed& observed, base::Json& deployment, TierIntents& out);

}  // namespace plan
