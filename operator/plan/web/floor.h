// Scaling by requests and by schedule. The autoscaler still follows CPU. The operator only raises
// its `minReplicas` to a computed "floor", which needs no metrics adapter.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/common/web_groups.h"
#include "plan/tier.h"

namespace plan {

// The type of the condition, which exists only while True, and the reason of its warning and event.
inline constexpr const char* kScalingHeld = "ScalingHeld";
inline constexpr const char* kRequestsGauge = "web/requests";

struct WebFloor {
    int64_t replicas = 0;  // the total for all zones
    api::MinimumSource from = api::MinimumSource::Spec;
    api::Part<api::ScalingStatus> status = {};
    std::optional<std::chrono::milliseconds> requeueAfter = {};
    std::optional<Cause> problem = {};
};

// Returns whether the application scales by requests or has scaling schedules.
bool hasFloor(const api::ScalableApp& app);

// Returns the current floor, or nothing unless hasFloor() is true.
std::optional<WebFloor> floorOf(const api::ScalableApp& app, const Observed& observed);

// Returns one zone's part of the floor, which is 0 for a lost zone.
int64_t shareOfFloor(const api::ScalableApp& app, const WebFloor& floor, const Handover& handover,
                     const WebGroup& group);

// Returns the scaling rules as text, such as "5 requests in flight per pod; 10 pods for 120 minutes
// from 30 8 * * 1-5 UTC".
std::string floorRules(const api::ScalableApp& app);

// Returns whether the requests need more than `maxReplicas` pods, and more pods would help
// (hold.h).
bool requestsNeedMorePods(const api::ScalableApp& app, const Observed& observed);

void reportFloor(const api::ScalableApp& app, const Observed& observed, TierState& out);
std::vector<PodRequest> floorPolls(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
