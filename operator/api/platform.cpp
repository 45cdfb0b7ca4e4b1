#include "api/platform.h"

#include "base/json.h"

namespace api {

base::Json platformStatus(const Platform& platform) {
    auto out = base::Json::object();
    if (platform.domain != kDefaultClusterDomain) {
        out["clusterDomain"] = platform.domain;
    }
    if (platform.ipv6) {
        out["ipv6"] = true;
    }
    if (platform.openShift) {
        out["openShift"] = true;
    }
    return out;
}

Platform platformOf(const base::Json& app) {
    return {.domain = base::textAt(app, "/status/platform/clusterDomain", kDefaultClusterDomain),
            .ipv6 = base::boolAt(app, "/status/platform/ipv6").value_or(false),
            .openShift = base::boolAt(app, "/status/platform/openShift").value_or(false)};
}

}  // namespace api
