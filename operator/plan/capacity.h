// Estimates how many web pods the database and the other servers have room for (docs/sizing.md).
// The result only causes a warning, because an estimate must not cap an autoscaler.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"

namespace plan {

inline constexpr const char* kNoRoomForPods = "NoRoomForMaxReplicas";

struct PodLimit {
    int64_t webPods = 0;  // the highest `maxReplicas` that fits
    std::string what;     // the limited resource, such as "database connections"
    // The basis of the estimate, such as "assuming 10 for each web pod". It may be empty.
    std::string basis;
    std::string edit;

    // Returns a text like "room for 7 of 30 web pods: database connections, assuming 10 for each
    // web pod".
    std::string problem(const api::ScalableApp& app) const;
    std::string text(const api::ScalableApp& app) const { return problem(app) + "; " + edit; }
};

// Returns the limits on the number of web pods, lowest first. Each limit leaves room for workers,
// jobs, a canary and a rollout's extra pods. Measured connections come from `status.web.scaling`.
std::vector<PodLimit> podLimitsOf(const api::ScalableApp& app);

// Returns the lowest limit if the spec allows more web pods than that limit.
std::optional<PodLimit> exceededPodLimit(const api::ScalableApp& app);

}  // namespace plan
