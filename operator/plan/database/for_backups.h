// What only the backup tier needs to know about the members.
//
//   if (plan::asksAboutEarlierBackups(db, observed) == true) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <optional>

#include "plan/database/cluster.h"

namespace plan {

// False for a database that 0.4 or an earlier release created. Empty: no primary answers.
std::optional<bool> asksAboutEarlierBackups(const Cluster& db, const Observed& observed);

}  // namespace plan
