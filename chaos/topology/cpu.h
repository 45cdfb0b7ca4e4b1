// Computes how much of its CPU limit a pod uses, from the metrics API.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/clock.h"
#include "base/json_fwd.h"

namespace chaos::topology {

struct CpuUse {
    std::string pod;
    std::string tier;  // value of the tier label
    int64_t percentOfLimit = 0;
    base::WallTime at;  // the end of the interval that the value is averaged over
};

// Returns the CPU use of the container that is closest to its limit. `podMetrics` is a
// PodMetricsList. Returns nullopt if the pod has no sample or no CPU limit.
std::optional<CpuUse> cpuUseOf(const base::Json& pod, const base::Json& podMetrics);

}  // namespace chaos::topology
