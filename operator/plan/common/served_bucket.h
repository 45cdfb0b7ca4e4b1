// Where visitors reach the application's own bucket. Thread safety: pure functions.
#pragma once

#include <string>

#include "api/scalable_app.h"

namespace plan {

// Empty: nowhere, because the bucket is external or no load balancer routes to it.
inline std::string servedBucketPath(const api::ScalableApp& app) {
    return app.bucket && app.bucket->isOwn() && app.hasLoadBalancerTier() ? app.bucket->path : "";
}

}  // namespace plan
