// What the database tier needs of the pooler: when the application connects through it.
//
//   auto secret = plan::poolerIsBound(app) ? plan::poolerName(app) : plan::databaseBindingName(app);
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/labels.h"
#include "api/scalable_app.h"

namespace plan {

inline constexpr const char* kPoolerTier = "pooler";
// For the superuser, the agents, migrations and DATABASE_DIRECT_URL.
inline constexpr int64_t kReservedConnections = 10;

// Of its Deployment, its Service and its Secret.
inline std::string poolerName(const api::ScalableApp& app) {
    return app.name + "-pooler";
}

// The headless Service by which its pods find each other.
inline std::string poolerPeersName(const api::ScalableApp& app) {
    return poolerName(app) + "-peers";
}

inline std::string poolerSelector(const api::ScalableApp& app) {
    return std::string(api::kAppLabel) + "=" + app.name + "," + api::kTierLabel + "=" + kPoolerTier;
}

// An application whose database already serves changes over only after a pooler has been ready.
inline bool poolerIsBound(const api::ScalableApp& app) {
    return app.database && app.database->pooler &&
           app.remembered.poolerBound.value_or(app.remembered.cluster(0).database.timeline == 0);
}

}  // namespace plan
