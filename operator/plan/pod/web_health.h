// The health check of a web pod, derived from its readiness probe including `web.overrides`.
// Proxies must use the same check, or they might consider all pods dead while Kubernetes considers
// them ready.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"

namespace plan {

struct HealthCheck {
    // The HTTP path. It is empty if the probe does not use plain HTTP. A TCP connection is then
    // enough, because Kubernetes sends no traffic to a pod that is not ready.
    std::string path;
    std::vector<api::NameValue> headers;
    int64_t port = 0;  // 0: the port that serves requests
};

HealthCheck healthCheckOf(const api::ScalableApp& app);

}  // namespace plan
