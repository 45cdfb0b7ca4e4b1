#include "plan/backup/volume.h"

#include <algorithm>
#include <map>

#include "plan/backup/pods.h"

namespace plan {
namespace {

std::map<std::string, double> backupUsageIn(const api::AppStatus& status) {
    std::map<std::string, double> out;
    const auto add = [&](const api::BackupStatus& backup) {
        if (backup.usedPercent) {
            out["data-" + backup.pod] = static_cast<double>(*backup.usedPercent);
        }
    };
    add(*status.backup);
    for (const auto& cluster : status.sharding->clusters) {
        add(*cluster.backup);
    }
    return out;
}

}  // namespace

void reportBackupVolume(const Cluster& db, const std::optional<base::Json>& report,
                        TierState& out) {
    constexpr int64_t kWarningPercent = 80;
    const auto reported =
        report ? base::intAt(*report, "/usedPercent") : db.backupStatus()->usedPercent;
    if (!reported || !db.spec.backup || db.spec.backup->bucket) {
        return;
    }
    const int64_t used = std::clamp<int64_t>(*reported, 0, 100);
    out.summary.backup.edit().usedPercent = used;
    if (used >= kWarningPercent) {
        out.warnings.push_back({.reason = "VolumeAlmostFull",
                                .message = "PVC data-" + backupSet(db).name + "-0 is at least " +
                                           std::to_string(used) +
                                           " % full: raise `database.backup.storage.sizeGiB`, or "
                                           "lower `database.backup.retentionDays`"});
    }
}

StatusMetric backupVolumeMetric() {
    return {"scalableapp_backup_used_percent",
            "The used share of a PVC with backups, in steps of 5.", "persistentvolumeclaim",
            backupUsageIn};
}

std::string smallBackupVolume(const api::ScalableApp& app) {
    if (!app.database || !app.database->backup || app.database->backup->bucket) {
        return "";
    }
    const int64_t ofBackups = app.database->backup->storage.sizeGiB;
    const int64_t ofData = app.database->maxSizeGiB.value_or(app.database->storage.sizeGiB);
    if (ofBackups >= ofData) {
        return "";
    }
    return "`database.backup.storage.sizeGiB` is " + std::to_string(ofBackups) +
           ", and has to hold several backups and the WAL of a database of up to " +
           std::to_string(ofData) + " GiB: set it to about " + std::to_string(ofData * 2) +
           ", or back up to a bucket";
}

}  // namespace plan
