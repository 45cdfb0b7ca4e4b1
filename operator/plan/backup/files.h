// Schedules the backups of the files in the application's bucket, and reports their status. A
// sidecar of the bucket's pod takes them (bucket/backup.h). These functions are called for each
// database cluster, but plan the backups only for cluster 0.
#pragma once

#include <chrono>
#include <vector>

#include "plan/backup/repository.h"

namespace plan {

void addFileIntents(const Cluster& db, const Observed& observed, TierIntents& out);

void addFilePolls(const Cluster& db, const Observed& observed, std::chrono::seconds every,
                  std::vector<PodRequest>& out);

// Adds `status.backup.files` to `out`. A problem is reported only if `out` has none yet.
void reportFiles(const Cluster& db, const Observed& observed, TierState& out);

}  // namespace plan
