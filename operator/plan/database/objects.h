// The objects of the database tier other than its StatefulSet.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/database/cluster.h"
#include "plan/types.h"

namespace plan {

// Returns the ServiceAccount, Role and RoleBinding that let Patroni record the leader.
std::vector<base::Json> databaseAccess(const Cluster& db);

std::vector<base::Json> databaseServices(const Cluster& db, const Observed& observed);

// Whether `child` is the "-config" or "-sync" Service, whose Endpoints hold Patroni's state, such
// as which standby has every write. Such a Service is deleted only with the cluster's last volume.
bool remembersData(const api::ScalableApp& app, int64_t cluster, const base::Json& child);

// Returns the Secrets with PostgreSQL's own passwords and with the application's login.
std::vector<SecretIntent> databaseSecrets(const api::ScalableApp& app);

SecretIntent databaseAuthority(const api::ScalableApp& app);

base::Json databasePolicy(const Cluster& db, const Observed& observed);

}  // namespace plan
