#include "plan/web/balancer_rollout.h"

#include <algorithm>
#include <cstdint>

#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/rollout.h"
#include "plan/diff.h"
#include "plan/pod/pod_resources.h"
#include "plan/routing.h"

namespace plan {
namespace {

using base::Json;

constexpr int64_t kLongestDnsCacheSeconds = 30;
// The time for an annotation to reach a balancer, or for the EndpointSlices and the next DNS query.
constexpr int64_t kDiscoverySeconds = 2;

bool replacesWebPods(const Json& wanted, const Json& present) {
    // Resources are ignored, as they may be changed in place. Otherwise the replica counts show the
    // rollout.
    const Json podTemplate{
        {"spec", {{"template", withoutResources(wanted.at("spec").at("template"))}}}};
    // Right after a write, the replica counts still describe the previous template.
    const bool isDelayed = countAt(&present, "/spec/minReadySeconds") > 0;
    return (isDelayed && !hasOnlyCurrentPods(present)) ||
           countAt(&present, "/status/updatedReplicas") < countAt(&present, "/status/replicas") ||
           differs(podTemplate, present);
}

// Returns the longest drain time of any existing or planned balancer. The edit that causes the
// rollout may also lower `loadBalancer.drainSeconds` or remove the tier.
int64_t longestBalancerDrain(const api::ScalableApp& app, const Observed& observed) {
    int64_t out = app.loadBalancer.proxyDrainSeconds();
    for (const auto* child : childrenOf(observed, kBalancerTier)) {
        for (const auto& container : base::arrayAt(*child, "/spec/containers")) {
            out = std::max(out, countAt(&container, "/lifecycle/preStop/sleep/seconds"));
        }
    }
    return out;
}

}  // namespace

void outlastOldBalancers(const api::ScalableApp& app, const Observed& observed, Json& deployment) {
    const auto* present =
        findChild(observed, "Deployment", base::textAt(deployment, "/metadata/name"));
    if (present == nullptr || countAt(present, "/status/readyReplicas") == 0 ||
        !replacesWebPods(deployment, *present) || !balancersAreReplaced(app, observed)) {
        return;
    }
    const int64_t seconds =
        std::min(longestBalancerDrain(app, observed), kLongestDnsCacheSeconds) + kDiscoverySeconds;
    // A rollout has up to four steps. Together, their waits take at most half of its deadline.
    deployment["spec"]["minReadySeconds"] = std::min(seconds, app.progressDeadlineSeconds / 8);
}

}  // namespace plan
