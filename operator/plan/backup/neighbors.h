// Reports the repositories that other applications of the same name have in the backup bucket. A
// Kubernetes cluster that is rebuilt from Git starts an empty database beside those backups.
#pragma once

#include <optional>

#include "plan/database/for_backups.h"
#include "plan/tier.h"

namespace plan {

// Annotates the PVCs of a database that no release has used yet, so that the database still counts
// as unused after its application is deleted and applied again.
void markUnusedVolumes(const Cluster& db, const Observed& observed, TierIntents& out);

// Reports the other repositories in `out`, whose summary must already have `location`.
void reportNeighbors(const Cluster& db, const Observed& observed,
                     const std::optional<base::Json>& report, TierState& out);

}  // namespace plan
