// Builds Patroni's dynamic configuration, which all database pods share. It also depends on
// observed state: for example, TLS is required only once all pods serve it.
//
// The settings for the operator's own code in those pods (contract::Member) are under the key
// `scalableapp`. They are one JSON string, so that a patch replaces them as a whole.
#pragma once

#include <string>

#include "base/json.h"
#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/types.h"

namespace plan {

// Returns the settings that a new database starts with.
base::Json firstSettings(const Cluster& db);

base::Json wantedSettings(const Cluster& db, const Observed& observed,
                          const DatabaseCluster& cluster, const base::Json& present);

bool requiresTls(const base::Json& settings);

// Returns the locale that the database was created with, or "" if it was restored from a backup.
std::string localeIn(const base::Json& settings);

}  // namespace plan
