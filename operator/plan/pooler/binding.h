// What other tiers need of the pooler: its names, and the connections that it leaves free.
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/labels.h"
#include "api/scalable_app.h"
#include "plan/database/bundle.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kPoolerTier = "pooler";
// For the superuser, the agents, migrations and DATABASE_DIRECT_URL.
inline constexpr int64_t kReservedConnections = 10;

// For the drivers that prepare and execute an unnamed statement in two transactions.
inline constexpr const char* kDriverSettings =
    "Go's lib/pq needs `binary_parameters=yes`, and pgx any `default_query_exec_mode` but "
    "`describe_exec`";

// The headless Service by which its pods find each other.
inline std::string poolerPeersName(const api::ScalableApp& app) {
    return poolerName(app) + "-peers";
}

inline std::string poolerSelector(const api::ScalableApp& app) {
    return std::string(api::kAppLabel) + "=" + app.name + "," + api::kTierLabel + "=" + kPoolerTier;
}

// In the last minute, a pod had no client slot left, or a client waited a second for a full pool.
bool poolerIsFull(const Observed& observed);

// A warning's message if every process names the database's direct address; otherwise empty.
std::string unusedPoolerProblem(const api::ScalableApp& app);

}  // namespace plan
