// Reports whether the backups fit on their PVC. Once that PVC is full, unarchived WAL fills the
// primary's volume too.
#pragma once

#include <optional>
#include <string>

#include "plan/database/for_backups.h"
#include "plan/tier.h"

namespace plan {

void reportBackupVolume(const Cluster& db, const std::optional<base::Json>& report, TierState& out);

StatusMetric backupVolumeMetric();

// Returns a warning if the backup PVC is smaller than the database may become, or an empty string.
std::string smallBackupVolume(const api::ScalableApp& app);

}  // namespace plan
