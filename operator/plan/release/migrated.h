// Whether the database has the migration of the spec's release.
//
//   if (!plan::mayRollOut(app, observed)) { ... a migration is due or running ... }
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kMigrationTier = "migration";

// The Job that migrates for the release that the spec asks for; each release has one of its own.
std::string migrationName(const api::ScalableApp& app);

// Of two releases' settings (release_record.h).
bool haveSameMigration(const base::Json& one, const base::Json& other);

// The release's Job has completed in this cluster.
bool isMigratedHere(const api::ScalableApp& app, const Observed& observed);

// This region's database has the result of the release's migration, wherever that ran.
bool migrationHasArrived(const api::ScalableApp& app);

// Nothing is to be migrated for the release, or it has been.
bool mayRollOut(const api::ScalableApp& app, const Observed& observed);

// The spec goes back to an older release whose migration has completed and whose Job is gone. To run
// it again would be wrong: some tools fail on a schema that is newer than they are.
bool returnsToMigratedRelease(const api::ScalableApp& app, const Observed& observed);

// A migration or a canary holds the spec's release, and there is an earlier one that has to keep running.
bool previousReleaseServes(const api::ScalableApp& app);

// A Job or a pod of a migration that has not ended, other than these Jobs and their pods; null: none.
const base::Json* unfinishedMigration(const Observed& observed,
                                      const std::vector<const base::Json*>& except = {});

}  // namespace plan
