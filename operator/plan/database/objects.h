// What the database tier is made of, beside its StatefulSet.
//
//   for (auto& object : plan::databaseAccess(app)) { ... }    // ServiceAccount, Role, RoleBinding
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/plan.h"

namespace plan {

// What lets Patroni write down who leads.
std::vector<base::Json> databaseAccess(const api::ScalableApp& app);

std::vector<base::Json> databaseServices(const api::ScalableApp& app, const Observed& observed);

// Services that keep Patroni's memory of the data alive: they go with the last volume.
bool remembersData(const api::ScalableApp& app, const base::Json& child);

// Passwords, and what the application's own programs are given.
std::vector<SecretIntent> databaseSecrets(const api::ScalableApp& app);

SecretIntent databaseAuthority(const api::ScalableApp& app);

base::Json databasePolicy(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
