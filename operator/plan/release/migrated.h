// Determines whether the schema migration of the release in the spec has run on the database.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kMigrationTier = "migration";

// Returns the name of the migration Job for the spec's release. Each release has its own Job.
std::string migrationName(const api::ScalableApp& app);

// Whether two releases' settings (release_record.h) have the same image and migration command.
bool haveSameMigration(const base::Json& one, const base::Json& other);

// Whether the release's Job has completed in this cluster.
bool isMigratedHere(const api::ScalableApp& app, const Observed& observed);

// Whether this region's database has the result of the release's migration, wherever the migration ran.
bool migrationHasArrived(const api::ScalableApp& app);

// Whether the release needs no migration, or its migration has completed.
bool mayRollOut(const api::ScalableApp& app, const Observed& observed);

// Whether the spec goes back to an older release whose migration has completed and whose Job is
// gone. That migration must not run again, because some migration tools fail on a newer schema.
bool returnsToMigratedRelease(const api::ScalableApp& app, const Observed& observed);

// Whether the previous release must keep serving while the new one awaits its migration or canary.
bool previousReleaseServes(const api::ScalableApp& app);

// Returns an unfinished Job or pod of a migration, or null. The given Jobs and their pods are ignored.
const base::Json* unfinishedMigration(const Observed& observed,
                                      const std::vector<const base::Json*>& except = {});

}  // namespace plan
