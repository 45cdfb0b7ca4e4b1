// Properties of the cluster that Kubernetes leaves to its installer. Thread safety: a plain value.
#pragma once

#include <string>

#include "base/json_fwd.h"

namespace api {

inline constexpr const char* kDefaultClusterDomain = "cluster.local";

struct Platform {
    std::string domain = kDefaultClusterDomain;
    bool ipv6 = false;  // a Service's first or only address is IPv6
    // Admission gives each pod a user ID from its namespace's range, and refuses others.
    bool openShift = false;
    bool operator==(const Platform&) const = default;
};

// `status.platform` has only what differs from the defaults.
base::Json platformStatus(const Platform& platform);
Platform platformOf(const base::Json& app);

}  // namespace api
