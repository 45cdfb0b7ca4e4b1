// The schedule and the status of the backups of the bucket's files. A sidecar of the bucket's pod
// takes these backups (bucket/backup.h). Only cluster 0 of an application with its own bucket has
// them.
#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "plan/backup/repository.h"

namespace plan {

void addFileIntents(const Cluster& db, const Observed& observed, TierIntents& out);

void addFilePolls(const Cluster& db, const Observed& observed, std::chrono::seconds every,
                  std::vector<PodRequest>& out);

// Returns the sidecar's report, if the report is about the repository that the spec names.
std::optional<base::Json> filesReport(const Cluster& db, const Observed& observed);

// Adds `status.backup.files` to `out`. A problem of the database's backups takes precedence.
void reportFiles(const Cluster& db, const Observed& observed, TierState& out);

}  // namespace plan
