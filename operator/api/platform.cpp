#include "api/platform.h"

namespace api {

PlatformStatus platformStatus(const Platform& platform) {
    return {.clusterDomain = platform.domain == kDefaultClusterDomain ? "" : platform.domain,
            .ipv6 = platform.ipv6,
            .openShift = platform.openShift};
}

Platform platformOf(const AppStatus& status) {
    const auto& stored = *status.platform;
    return {.domain = stored.clusterDomain.empty() ? kDefaultClusterDomain : stored.clusterDomain,
            .ipv6 = stored.ipv6,
            .openShift = stored.openShift};
}

}  // namespace api
