// The fields of `spec.web.autoscaling`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace api {

class Fields;
struct ScalableApp;

inline constexpr int64_t kMaxReplicas = 1000;

struct ScalingSchedule {
    std::string start;  // a cron expression
    int64_t minutes = 0;
    int64_t minReplicas = 0;
    std::string timeZone = "UTC";
    bool operator==(const ScalingSchedule&) const = default;
};

struct Autoscaling {
    int64_t minReplicas = 2;
    int64_t maxReplicas = 0;
    int64_t targetCPUUtilizationPercent = 70;
    int64_t scaleDownStabilizationSeconds = 120;
    std::optional<int64_t> targetConcurrentRequests = {};
    std::vector<ScalingSchedule> schedules = {};
    bool operator==(const Autoscaling&) const = default;
};

void readAutoscaling(Fields& from, Autoscaling& out);
// Checks the rules that involve other sections of the spec.
void checkAutoscaling(Fields& spec, const ScalableApp& app);

}  // namespace api
