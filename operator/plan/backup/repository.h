// What the database tier needs of the backups: where the members archive WAL, and where a restore
// reads. The JSON is read by operator/patroni/backup.
//
//   if (plan::repositoryIsWritable(app, observed)) { duties["archive"] = plan::repositorySettings(app); }
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/database/bundle.h"
#include "plan/plan.h"

namespace plan {

inline constexpr const char* kBackupTier = "backup";
inline constexpr const char* kBackupContainer = "backup";
inline constexpr const char* kBackupPoll = "backup/status";

// Of the Secret with a generated passphrase, and of the Service and the CronJob of cluster 0.
inline std::string backupName(const std::string& app) {
    return app + "-backup";
}

// A further cluster's names end with its number alone: "-s3" is taken, and there is no room for more.
inline std::string numberInNames(const api::ScalableApp& app) {
    return clusterOf(app) == 0 ? "" : std::to_string(clusterOf(app));
}

inline std::string repositoryName(const api::ScalableApp& app) {
    return backupName(app.name) + numberInNames(app);
}

inline std::string backupTierOf(const api::ScalableApp& app) {
    return clusterOf(app) == 0 ? kBackupTier : kShardingTier + ("/backup" + numberInNames(app));
}

// The folder in the bucket. With the UID, an application of the same name in another cluster, such
// as a restored one, never writes into this one's archive.
std::string bucketPath(const api::ScalableApp& app, const api::Bucket& bucket);

// The rest requires `database.backup`.

std::string encryptionSecretName(const api::ScalableApp& app);

// Its `id` changes with the destination.
base::Json repositorySettings(const api::ScalableApp& app);

// The Secrets with which a pod reaches the bucket; none for a volume.
std::vector<SecretMount> bucketMounts(const api::ScalableApp& app);

// The answer of the backup pod, if it is about the repository of the spec.
std::optional<base::Json> repositoryReport(const api::ScalableApp& app, const Observed& observed);

bool repositoryIsWritable(const api::ScalableApp& app, const Observed& observed);

// For archiving and for a restore. Requires neither field.
std::vector<SecretMount> memberBackupMounts(const api::ScalableApp& app);

// Requires `database.restore`.
base::Json restoreSettings(const api::ScalableApp& app);

}  // namespace plan
