#include "plan/common/no_servers.h"

#include "api/pod.h"
#include "plan/common/children.h"
#include "plan/common/requeue.h"
#include "plan/common/rollout.h"
#include "plan/pod/web_pods.h"

namespace plan {

void reportNoServers(const Observed& observed, const std::string& detail, TierState& out) {
    for (const auto* pod : readyPodsOf(childrenOf(observed, kWebTier))) {
        const auto due = api::readinessChangedAt(*pod).value_or(observed.now) + kNoServersAfter;
        if (observed.now < due) {
            sooner(out.requeueAfter, untilAfter(due, observed.now));
            continue;
        }
        out.serving = false;
        out.settled = false;
        out.cause = Cause{.reason = "NoServers", .detail = detail};
        return;
    }
}

}  // namespace plan
