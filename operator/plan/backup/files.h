// The backup tier's part in the copies of the bucket's files: their schedule and their status. The
// program that takes them is a sidecar of the bucket's pod (bucket/backup.h).
//
//   plan::reportFiles(db, observed, state);     // status.backup.files
//
// Thread safety: pure functions. They do nothing for a further cluster, or without an own bucket.
#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "plan/backup/repository.h"

namespace plan {

void addFileIntents(const Cluster& db, const Observed& observed, TierIntents& out);

void addFilePolls(const Cluster& db, const Observed& observed, std::chrono::seconds every,
                  std::vector<PodRequest>& out);

// The sidecar's answer, if it is about the repository of the spec.
std::optional<base::Json> filesReport(const Cluster& db, const Observed& observed);

// Adds to the state of the database's backups, whose problems come first.
void reportFiles(const Cluster& db, const Observed& observed, TierState& out);

}  // namespace plan
