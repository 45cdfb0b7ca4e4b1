// The values of the spec from which HAProxy's configuration is written.
// Thread safety: a pure function.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "plan/common/worker_routes.h"
#include "plan/loadbalancer/haproxy/config.h"
#include "plan/tier.h"

namespace plan {

// The highest number of web pods in each zone.
using ZonesServed = std::vector<std::pair<std::string, int64_t>>;

HaproxyModel balancerModel(const api::ScalableApp& app, const ZonesServed& served,
                           const std::vector<WorkerRoute>& routes);

}  // namespace plan
