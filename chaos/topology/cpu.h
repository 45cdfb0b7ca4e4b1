// How much of its CPU limit a pod uses, by the metrics API.
//
//   if (auto use = topology::cpuUseOf(pod, podMetrics)) { ... use->percentOfLimit ... }
//
// Thread safety: pure functions.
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

// Of the container that is closest to its limit. `podMetrics`: a PodMetricsList.
// Empty if the pod has no sample, or none of its containers has a CPU limit.
std::optional<CpuUse> cpuUseOf(const base::Json& pod, const base::Json& podMetrics);

}  // namespace chaos::topology
