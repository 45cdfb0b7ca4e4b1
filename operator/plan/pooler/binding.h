// What sharding needs of the pooler: its names, and the connections that it leaves free.
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/labels.h"
#include "api/scalable_app.h"
#include "plan/database/bundle.h"

namespace plan {

inline constexpr const char* kPoolerTier = "pooler";
// For the superuser, the agents, migrations and DATABASE_DIRECT_URL.
inline constexpr int64_t kReservedConnections = 10;

// The headless Service by which its pods find each other.
inline std::string poolerPeersName(const api::ScalableApp& app) {
    return poolerName(app) + "-peers";
}

inline std::string poolerSelector(const api::ScalableApp& app) {
    return std::string(api::kAppLabel) + "=" + app.name + "," + api::kTierLabel + "=" + kPoolerTier;
}

}  // namespace plan
