// Properties that differ between Kubernetes clusters, such as the DNS domain.
#pragma once

#include <string>

#include "api/status/app.h"

namespace api {

inline constexpr const char* kDefaultClusterDomain = "cluster.local";

struct Platform {
    std::string domain = kDefaultClusterDomain;
    bool ipv6 = false;  // a Service's first or only address is IPv6
    // True on OpenShift, which gives each pod a user ID from its namespace's range and refuses
    // other IDs.
    bool openShift = false;
    bool operator==(const Platform&) const = default;
};

// Returns `status.platform`, which has only what differs from the defaults.
PlatformStatus platformStatus(const Platform& platform);
Platform platformOf(const AppStatus& status);

}  // namespace api
