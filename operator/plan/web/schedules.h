// The minimum that `web.autoscaling.schedules` asks for now.
//
//   auto scheduled = plan::scheduledMinimum(app, observed);
//
// Thread safety: pure function.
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
    int64_t replicas = 0;  // 0: no schedule is active
    std::optional<std::chrono::milliseconds> requeueAfter = {};
    std::optional<Cause> problem = {};  // of the first schedule that had to be left out
};

// The application must have `web.autoscaling`.
ScheduledMinimum scheduledMinimum(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
