#include "cli/plan/ceilings.h"

#include <algorithm>
#include <cstdint>

#include "plan/bucket/address.h"
#include "plan/capacity.h"
#include "plan/common/memory_limit.h"
#include "plan/pod/pod_template.h"
#include "plan/pooler/capacity.h"

namespace cli {
namespace {

using Ceilings = std::vector<PassedCeiling>;

// Warns if the limit of concurrent requests per web pod (the bulkhead) is below the autoscaler's
// target. The limit is divided among the load balancers, and each share is rounded down.
void addBulkheadCeiling(const api::ScalableApp& app, const api::Bulkhead& bulkhead, Ceilings& out) {
    const int64_t balancers = app.loadBalancer.replicas;
    const int64_t share = std::max<int64_t>(bulkhead.maxConcurrentRequests / balancers, 1);
    if (app.scalesByRequests() &&
        share * balancers < *app.web.autoscaling->targetConcurrentRequests) {
        out.push_back({std::to_string(balancers) + " load balancers admit " +
                           std::to_string(share * balancers) +
                           " requests to a pod, which is below `targetConcurrentRequests`",
                       "raise `resilience.bulkhead.maxConcurrentRequests` to " +
                           std::to_string((share + 1) * balancers)});
    }
}

void addPoolerCeiling(const api::Pooler& pooler, Ceilings& out) {
    const auto needed = plan::poolerNeedsMiB(pooler);
    const auto memory = plan::resourcesMemoryMiB(plan::poolerResources(pooler)).value_or(needed);
    if (memory < needed) {
        out.push_back({"a pooler admits " + std::to_string(pooler.maxClientConnections) +
                           " clients, which can take more than its " + std::to_string(memory) +
                           "Mi of memory",
                       "raise `database.pooler.resources.limits.memory` to " +
                           std::to_string(needed) + "Mi, or lower `maxClientConnections`"});
    }
}

void addBucketCeiling(const api::Resources& given, Ceilings& out) {
    constexpr int64_t kNeededMiB = 2 * plan::kBucketMostRequests;
    const auto memory = plan::resourcesMemoryMiB(plan::proxyResources(given)).value_or(kNeededMiB);
    if ((given.limits.contains("memory") || given.requests.contains("memory")) &&
        memory < kNeededMiB) {
        out.push_back({"the bucket admits " + std::to_string(plan::kBucketMostRequests) +
                           " requests, which can take more than its " + std::to_string(memory) +
                           "Mi of memory",
                       "if you expect hundreds of transfers at once, raise "
                       "`bucket.resources.limits.memory` to " +
                           std::to_string(kNeededMiB) + "Mi"});
    }
}

}  // namespace

std::vector<PassedCeiling> passedCeilings(const api::ScalableApp& app) {
    Ceilings out;
    if (const auto limit = plan::exceededPodLimit(app)) {
        out.push_back({limit->problem(app), limit->edit});
    }
    if (app.resilience.bulkhead) {
        addBulkheadCeiling(app, *app.resilience.bulkhead, out);
    }
    if (app.database && app.database->pooler) {
        addPoolerCeiling(*app.database->pooler, out);
    }
    if (app.bucket && app.bucket->isOwn()) {
        addBucketCeiling(app.bucket->resources, out);
    }
    return out;
}

}  // namespace cli
