#include "plan/cdn/embedded.h"
#include "plan/cdn/nginx.h"
#include "plan/common/filled.h"

namespace plan {

std::string nginxStart(const std::string& webHost) {
    return filled(kCdnStartSh, {{"port", std::to_string(kEdgePort)},
                                {"adminPort", std::to_string(kEdgeAdminPort)},
                                {"config", kEdgeConfigFolder},
                                {"webHost", webHost}});
}

std::string nginxLeave(int64_t drainSeconds) {
    return "touch /tmp/leaving && sleep " + std::to_string(drainSeconds);
}

}  // namespace plan
