// Whether the backups fit on their PVC. Once it is full, waiting WAL fills the primary's volume too.
//
//   plan::reportBackupVolume(db, report, state);
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>

#include "plan/database/for_backups.h"
#include "plan/tier.h"

namespace plan {

void reportBackupVolume(const Cluster& db, const std::optional<base::Json>& report, TierState& out);

StatusMetric backupVolumeMetric();

// A warning about the spec; empty if the PVC is at least as large as the database may become.
std::string smallBackupVolume(const api::ScalableApp& app);

}  // namespace plan
