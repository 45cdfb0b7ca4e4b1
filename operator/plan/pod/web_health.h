// How a web pod is asked whether it serves: as its readiness probe asks, `web.overrides` included.
// Whoever stands before the pods asks the same, or it may take all of them for dead while
// Kubernetes takes them for ready.
//
//   auto check = plan::healthCheckOf(app);   // {.path = "/healthz", .headers = {{"Host", ...}}}
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"

namespace plan {

struct HealthCheck {
    // Empty: the probe asks by other means than plain HTTP. To take a connection is enough then; for
    // the rest there is Kubernetes, which leads nobody to a pod that is not ready.
    std::string path;
    std::vector<api::NameValue> headers;
    int64_t port = 0;  // 0: that of requests
};

HealthCheck healthCheckOf(const api::ScalableApp& app);

}  // namespace plan
