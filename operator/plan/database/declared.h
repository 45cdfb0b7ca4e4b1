// The extensions, further databases and roles of the spec, which the primary's agent creates
// (operator/patroni/declared_objects.py).
//
//   settings.objects = plan::objectSettings(db);
//   plan::declaredIntents(app, observed, cluster, intents);
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

// Those that only work with their library in `shared_preload_libraries`.
std::vector<std::string> preloadedExtensions(const api::DatabaseObjects& objects);

contract::Objects objectSettings(const Cluster& db);

std::vector<Binding> declaredBindings(const api::ScalableApp& app);

// The Secrets of the further logins.
std::vector<SecretIntent> declaredSecrets(const Cluster& db, const Observed& observed);

// Sends the passwords that the primary lacks.
std::vector<PodRequest> passwordCommands(const Cluster& db, const Observed& observed,
                                         const DatabaseCluster& cluster);

void reportDeclared(const Cluster& db, const DatabaseCluster& cluster, TierState& out);

}  // namespace plan
