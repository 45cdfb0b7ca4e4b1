// The minimum number of web pods that `web.autoscaling.schedules` requires now.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "api/scalable_app.h"
#include "plan/root_cause.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kInvalidSchedule = "InvalidSchedule";

struct ScheduledMinimum {
    int64_t replicas = 0;  // 0 if no schedule is active
    std::optional<std::chrono::milliseconds> requeueAfter = {};
    std::optional<Cause> problem = {};  // describes the first invalid schedule, if any
};

// Returns the minimum number of web pods that the schedules require now. Invalid schedules are
// ignored. The application must have `web.autoscaling`.
ScheduledMinimum scheduledMinimum(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
