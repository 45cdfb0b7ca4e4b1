// How many web pods the servers behind them have room for (docs/sizing.md).
//
//   if (const auto limit = plan::exceededPodLimit(app)) { warn(limit->text(app)); }
//
// Only a warning follows from it: a guess must not cap an autoscaler. Thread safety: pure functions.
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
    std::string what;     // "database connections"
    std::string basis;    // "assuming 10 for each web pod"; empty: it follows from the spec
    std::string edit;

    // "room for 7 of 30 web pods: database connections, assuming 10 for each web pod"
    std::string problem(const api::ScalableApp& app) const;
    std::string text(const api::ScalableApp& app) const { return problem(app) + "; " + edit; }
};

// Lowest first. They leave room for workers, jobs, a canary and the extra pods of a rollout, and use
// the connections that `status.web.scaling` has measured.
std::vector<PodLimit> podLimitsOf(const api::ScalableApp& app);

// The lowest limit, if the spec allows more web pods.
std::optional<PodLimit> exceededPodLimit(const api::ScalableApp& app);

}  // namespace plan
