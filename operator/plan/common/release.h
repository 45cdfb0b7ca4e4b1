// A release: the image of the web tier, and what has to be done once before its first pod.
//
//   if (!plan::mayRollOut(app, observed)) { ... the Deployments stay as they are ... }
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/plan.h"

namespace plan {

inline constexpr const char* kMigrationTier = "migration";

// The Job that migrates for the release that the spec asks for; each release has one of its own.
std::string migrationName(const api::ScalableApp& app);

// `how`: "Complete" or "Failed". Null: it has not.
const base::Json* endedAs(const base::Json& job, const char* how);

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
bool previousReleaseServes(const api::ScalableApp& app, const Observed& observed);

// A Job or a pod of a migration that has not ended, other than these Jobs and their pods; null: none.
const base::Json* unfinishedMigration(const Observed& observed,
                                      const std::vector<const base::Json*>& except = {});

}  // namespace plan
