#include "plan/common/limits.h"

namespace plan {

int64_t idleSeconds(const api::ScalableApp& app) {
    auto exposure = app.loadBalancer.exposure;
    bool behindProxy = exposure == api::Exposure::Ingress || exposure == api::Exposure::Gateway;
    return behindProxy ? 650 : kIdleSeconds;
}

}  // namespace plan
