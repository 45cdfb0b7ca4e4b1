// Patroni's dynamic configuration, which all members share: what depends on when the database was
// created and on how far a change has got.
//
//   Json wanted = plan::wantedSettings(db, observed, cluster, present);
//   Json patch = plan::settingsPatch(present, wanted);
//
// Its key `scalableapp` has contract::Member as JSON text, so that a patch
// replaces them as a whole. Thread safety: pure functions.
#pragma once

#include <string>

#include "base/json.h"
#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/types.h"

namespace plan {

// Those that a new database starts with.
base::Json firstSettings(const Cluster& db);

base::Json wantedSettings(const Cluster& db, const Observed& observed,
                          const DatabaseCluster& cluster, const base::Json& present);

bool requiresTls(const base::Json& settings);

// The locale that the database was created with; empty: it was restored from a backup.
std::string localeIn(const base::Json& settings);

}  // namespace plan
