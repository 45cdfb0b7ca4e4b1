// Collects the values of the spec from which HAProxy's configuration is generated.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "plan/common/worker_routes.h"
#include "plan/loadbalancer/haproxy/config.h"
#include "plan/tier.h"

namespace plan {

// The name of each zone, with its maximum number of web pods.
using ZonesServed = std::vector<std::pair<std::string, int64_t>>;

HaproxyModel balancerModel(const api::ScalableApp& app, const ZonesServed& served,
                           const std::vector<WorkerRoute>& routes);

}  // namespace plan
