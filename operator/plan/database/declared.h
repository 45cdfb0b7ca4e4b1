// The extensions, additional databases and roles that the spec declares. A program in the primary's
// pod creates them (operator/patroni/declared_objects.py).
#pragma once

#include <string>
#include <vector>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

// Returns the declared extensions that need their library in `shared_preload_libraries`.
std::vector<std::string> preloadedExtensions(const api::DatabaseObjects& objects);

contract::Objects objectSettings(const Cluster& db);

std::vector<Binding> declaredBindings(const api::ScalableApp& app);

// Returns the Secrets with the logins of the declared databases and roles.
std::vector<SecretIntent> declaredSecrets(const Cluster& db, const Observed& observed);

// Returns the commands that send the primary each role password that it does not have yet.
std::vector<PodRequest> passwordCommands(const Cluster& db, const Observed& observed,
                                         const DatabaseCluster& cluster);

void reportDeclared(const Cluster& db, const DatabaseCluster& cluster, TierState& out);

}  // namespace plan
