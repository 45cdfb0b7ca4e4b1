// Properties of the cluster that Kubernetes leaves to its installer.
#pragma once

#include <string>

#include "api/status/app.h"

namespace api {

inline constexpr const char* kDefaultClusterDomain = "cluster.local";

struct Platform {
    std::string domain = kDefaultClusterDomain;
    bool ipv6 = false;  // a Service's first or only address is IPv6
    // Admission gives each pod a user ID from its namespace's range, and refuses others.
    bool openShift = false;
    bool operator==(const Platform&) const = default;
};

// Returns `status.platform`, which has only what differs from the defaults.
PlatformStatus platformStatus(const Platform& platform);
Platform platformOf(const AppStatus& status);

}  // namespace api
