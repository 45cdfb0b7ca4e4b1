#include "plan/pooler/capacity.h"

#include <string>

#include "base/quantity.h"
#include "plan/common/memory_limit.h"
#include "plan/pod/pod_template.h"

namespace plan {

int64_t poolerNeedsMiB(const api::Pooler& pooler) {
    constexpr int64_t kBaseMiB = 64;
    // The memory per client. An idle client with TLS takes 31 KiB. The rest is for buffers, and for
    // clients beyond the limit, which PgBouncer refuses only after their handshake.
    constexpr int64_t kClientKiB = 64;
    return kBaseMiB + pooler.maxClientConnections * kClientKiB / 1024;
}

base::Json poolerResources(const api::Pooler& pooler) {
    auto out = proxyResources(pooler.resources);
    const int64_t needed = poolerNeedsMiB(pooler);
    if (!pooler.resources.limits.contains("memory") && resourcesMemoryMiB(out) < needed) {
        out["limits"]["memory"] = base::Quantity::parse(std::to_string(needed) + "Mi")->str();
    }
    return out;
}

}  // namespace plan
