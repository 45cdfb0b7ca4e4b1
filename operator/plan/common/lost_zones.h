// Finds zones that have lost all their web pods while the other zones are healthy. The other zones
// take over the lost zone's share of the pods until it is back.
//
// A zone counts as lost if it had all its pods before, and has had no ready pod for half a minute.
// While any zone has only some of its pods, no further zone is marked as lost. The mark is an
// annotation on the zone's Deployment, and stays until the zone serves with its share of the pods
// again. Only then do the other zones give up their extra pods.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "plan/common/web_groups.h"

namespace plan {

struct LostZones {
    // For each lost zone, by name, the number of available pods at which it stops counting as lost.
    std::map<std::string, int64_t> returning;
    // When to reconcile again, because a zone may count as lost by then.
    std::optional<std::chrono::milliseconds> requeueAfter;
};

inline constexpr const char* kLostAnnotation = "scalableapp.dev/zone-lost";
// The value of kLostAnnotation when the operator set it with a patch, because it could not apply
// the whole Deployment. A later server-side apply does not remove it, so another patch has to.
inline constexpr const char* kLostByPatch = "held";

// Returns the lost zones. `groups` describes the web Deployments as if no zone were lost.
LostZones lostZones(const api::ScalableApp& app, const std::vector<WebGroup>& groups,
                    const std::vector<const base::Json*>& children, base::WallTime now);

}  // namespace plan
