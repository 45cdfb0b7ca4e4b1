// What Patroni said of the database's members, for the plan and for its status.
//
//   auto polls = plan::databasePolls(db, observed);    // asked before each plan
//   plan::DatabaseCluster cluster = plan::databaseCluster(db, observed);
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <vector>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/types.h"

namespace plan {

std::vector<PodRequest> databasePolls(const Cluster& db, const Observed& observed);

// As the primary sees it; where none answers, as any member does. Without members: nobody answered.
DatabaseCluster databaseCluster(const Cluster& db, const Observed& observed);

// The settings that hold now, as that member has them; nothing: not known.
std::optional<base::Json> presentSettings(const Observed& observed, const std::string& member);

// Members that were asked for longer than a moment and have not answered.
size_t silentMembers(const Cluster& db, const Observed& observed);
bool isSilentMember(const Observed& observed, const std::string& member);

// An order to the Patroni of a member; nothing: its address is not known.
std::optional<PodRequest> databaseCommand(const Cluster& db, const Observed& observed,
                                          const std::string& member, const std::string& method,
                                          const std::string& path, const base::Json& body);

}  // namespace plan
