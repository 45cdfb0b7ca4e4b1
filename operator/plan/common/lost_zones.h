// Finds zones that have lost all their web pods while the other zones are healthy. The other zones
// take over the lost zone's share of the pods until it is back.
//
// A zone counts as lost if it had its pods (so not in a rollout or a first start), has had no ready
// pod for half a minute, and every zone that is not in the same state has all its pods. An
// annotation on its Deployment records the loss until the zone has its share of the serving pods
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
    // For each lost zone, by name, the number of pods that it needs to take its share back.
    std::map<std::string, int64_t> returning;
    // When to reconcile again, because a zone may count as lost by then.
    std::optional<std::chrono::milliseconds> requeueAfter;
};

inline constexpr const char* kLostAnnotation = "scalableapp.dev/zone-lost";
// The value of kLostAnnotation when it is patched onto a Deployment that could not be applied. A
// later apply does not remove it.
inline constexpr const char* kLostByPatch = "held";

// `groups` are the web groups that the spec gives when no zone is lost.
LostZones lostZones(const api::ScalableApp& app, const std::vector<WebGroup>& groups,
                    const std::vector<const base::Json*>& children, base::WallTime now);

}  // namespace plan
