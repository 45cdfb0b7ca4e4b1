// What the database tier is made of, beside its StatefulSet.
//
//   for (auto& object : plan::databaseAccess(db)) { ... }    // ServiceAccount, Role, RoleBinding
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/database/cluster.h"
#include "plan/types.h"

namespace plan {

// What lets Patroni write down who leads.
std::vector<base::Json> databaseAccess(const Cluster& db);

std::vector<base::Json> databaseServices(const Cluster& db, const Observed& observed);

// Services that keep Patroni's memory of the data alive: they go with the last volume.
bool remembersData(const api::ScalableApp& app, int64_t cluster, const base::Json& child);

// Passwords, and what the application's own programs are given.
std::vector<SecretIntent> databaseSecrets(const api::ScalableApp& app);

SecretIntent databaseAuthority(const api::ScalableApp& app);

base::Json databasePolicy(const Cluster& db, const Observed& observed);

}  // namespace plan
