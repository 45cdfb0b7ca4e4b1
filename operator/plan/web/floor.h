// Scales the web pods by concurrent requests and by schedule. The HorizontalPodAutoscaler still
// follows CPU. The operator raises its `minReplicas` to a "floor", so no metrics adapter is needed.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/common/web_groups.h"
#include "plan/tier.h"

namespace plan {

// The type of a condition that exists only while scaling up is blocked because more web pods would
// not help. "ScalingHeld" is also the reason of the matching warning and event.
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

// Returns the current floor (minimum number of web pods), or nullopt if hasFloor() is false.
std::optional<WebFloor> floorOf(const api::ScalableApp& app, const Observed& observed);

// Returns one zone's share of the minimum number of web pods. The share of a lost zone is 0.
int64_t shareOfFloor(const api::ScalableApp& app, const WebFloor& floor, const Handover& handover,
                     const WebGroup& group);

// Returns the scaling rules as text, such as "5 requests in flight per pod; 10 pods for 120 minutes
// from 30 8 * * 1-5 UTC".
std::string floorRules(const api::ScalableApp& app);

// Returns true if the current requests need more than `maxReplicas` pods, and no other bottleneck
// (hold.h) would make more pods useless.
bool requestsNeedMorePods(const api::ScalableApp& app, const Observed& observed);

void reportFloor(const api::ScalableApp& app, const Observed& observed, TierState& out);
std::vector<PodRequest> floorPolls(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
