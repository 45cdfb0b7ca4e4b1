// The facts about the pooler that other tiers need: its names, its load, and the connections that
// it leaves free.
#pragma once

#include <string>

#include "api/labels.h"
#include "api/scalable_app.h"
#include "plan/database/bundle.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kPoolerTier = "pooler";
// The database connections that the pooler leaves free for the superuser, the operator's agents,
// migrations and DATABASE_DIRECT_URL.
inline constexpr int64_t kReservedConnections = 10;

// Advice for users whose driver prepares an unnamed statement in one transaction and executes it in
// another, which fails with transaction pooling.
inline constexpr const char* kDriverSettings =
    "Go's lib/pq needs `binary_parameters=yes`, and pgx any `default_query_exec_mode` but "
    "`describe_exec`";

// Returns the name of the headless Service by which the pooler's pods find each other.
inline std::string poolerPeersName(const api::ScalableApp& app) {
    return poolerName(app) + "-peers";
}

inline std::string poolerSelector(const api::ScalableApp& app) {
    return std::string(api::kAppLabel) + "=" + app.name + "," + api::kTierLabel + "=" + kPoolerTier;
}

// Whether, in the last minute, a pooler pod reached its client limit, or a client waited a second
// for a free database connection.
bool poolerIsFull(const Observed& observed);

// Returns a warning if all the application's processes connect directly to the database, or "".
std::string unusedPoolerProblem(const api::ScalableApp& app);

}  // namespace plan
