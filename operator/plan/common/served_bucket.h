// The URL path at which visitors reach the application's own bucket.
#pragma once

#include <string>

#include "api/scalable_app.h"

namespace plan {

// Returns the path, or "" if the bucket is external or no load balancer routes to it.
inline std::string servedBucketPath(const api::ScalableApp& app) {
    return app.bucket && app.bucket->isOwn() && app.hasLoadBalancerTier() ? app.bucket->path : "";
}

}  // namespace plan
