// Scaling by requests and by time. The autoscaler still follows CPU; the operator only raises its
// `minReplicas` to a floor, which needs no metrics adapter.
//
//   const WebFloor floor = plan::floorOf(app, observed);
//   bounds.least = std::max(group.least, plan::shareOfFloor(app, floor, handover, group));
//
// Thread safety: pure functions.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/common/web_groups.h"
#include "plan/tier.h"

namespace plan {

// The condition, which is there only while it is True, and the reason of its warning and event.
inline constexpr const char* kScalingHeld = "ScalingHeld";
inline constexpr const char* kRequestsGauge = "web/requests";

struct WebFloor {
    int64_t replicas = 0;  // of all zones together
    const char* from = "Spec";
    base::Json summary = base::Json::object();  // `status.web.scaling`
    std::optional<std::chrono::milliseconds> requeueAfter = {};
    std::optional<Cause> problem = {};
};

// It has a target for requests, or schedules.
bool hasFloor(const api::ScalableApp& app);

// Empty without hasFloor().
std::optional<WebFloor> floorOf(const api::ScalableApp& app, const Observed& observed);

// 0 for a zone that is lost.
int64_t shareOfFloor(const api::ScalableApp& app, const WebFloor& floor, const Handover& handover,
                     const WebGroup& group);

// "5 requests in flight per pod; 10 pods for 120 minutes from 30 8 * * 1-5 UTC"
std::string floorRules(const api::ScalableApp& app);

// More than `maxReplicas`, and no hold says that more pods would not help.
bool requestsNeedMorePods(const api::ScalableApp& app, const Observed& observed);

void reportFloor(const api::ScalableApp& app, const Observed& observed, TierState& out);
std::vector<PodRequest> floorPolls(const api::ScalableApp& app, const Observed& observed);
void recoverFloor(const api::ScalableApp& app, const Observed& observed, api::Remembered& out);

}  // namespace plan
