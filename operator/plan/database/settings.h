// Patroni's dynamic configuration, which all members share. This file adds the parts that depend on
// when the database was created and on the progress of a change.
//
// The key `scalableapp` holds contract::Member as JSON text, so that a patch replaces it as a
// whole.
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
