// Whether the default image of PostgreSQL can use the members' data (stateful/data_image.h).
//
// Thread safety: pure functions.
#pragma once

#include <optional>

#include "plan/database/cluster.h"
#include "plan/tier.h"

namespace plan {

std::optional<KeptImage> keptPostgresImage(const Cluster& db, const Observed& observed);

}  // namespace plan
