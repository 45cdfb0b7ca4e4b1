// The schedule and the status of the backups of the bucket's files. A sidecar of the bucket's pod
// takes these backups (bucket/backup.h). Only cluster 0 of an application with its own bucket has
// them.
#pragma once

#include <chrono>
#include <vector>

#include "plan/backup/repository.h"

namespace plan {

void addFileIntents(const Cluster& db, const Observed& observed, TierIntents& out);

void addFilePolls(const Cluster& db, const Observed& observed, std::chrono::seconds every,
                  std::vector<PodRequest>& out);

// Adds `status.backup.files` to `out`. A problem of the database's backups takes precedence.
void reportFiles(const Cluster& db, const Observed& observed, TierState& out);

}  // namespace plan
