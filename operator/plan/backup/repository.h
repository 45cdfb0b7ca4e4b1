// What the database tier needs of the backups: where the members archive WAL, and where a restore
// reads. The JSON is read by operator/patroni/backup.
//
//   if (plan::repositoryIsWritable(db, observed)) { duties["archive"] = plan::repositorySettings(db); }
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/database/bundle.h"
#include "plan/database/cluster.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kBackupTier = "backup";
inline constexpr const char* kBackupContainer = "backup";
inline constexpr const char* kBackupPoll = "backup/status";

// Of the Secret with a generated passphrase, and of the Service and the CronJob of cluster 0.
inline std::string backupName(const std::string& app) {
    return app + "-backup";
}

// A further cluster's names end with its number alone: "-s3" is taken, and there is no room for more.
inline std::string numberInNames(const Cluster& db) {
    return db.number == 0 ? "" : std::to_string(db.number);
}

inline std::string repositoryName(const Cluster& db) {
    return backupName(db.app.name) + numberInNames(db);
}

inline std::string backupTierOf(const Cluster& db) {
    return db.number == 0 ? kBackupTier : kShardingTier + ("/backup" + numberInNames(db));
}

// The folder of cluster 0 in the bucket. With the UID, an application of the same name in another
// Kubernetes cluster, such as a restored one, never writes into this one's archive.
std::string bucketPath(const api::ScalableApp& app, const api::Bucket& bucket);

// The folder of this cluster.
std::string repositoryPath(const Cluster& db, const api::Bucket& bucket);

// False in a region that follows.
bool takesBackups(const api::ScalableApp& app);

// The rest requires `database.backup`.

// The backup tier's work for one cluster. Sharding calls these for the further ones.
TierIntents backupIntents(const Cluster& db, const Observed& observed);
std::vector<PodRequest> backupPolls(const Cluster& db, const Observed& observed);
TierState backupState(const Cluster& db, const Observed& observed);

std::string encryptionSecretName(const api::ScalableApp& app);

// Its `id` changes with the destination.
base::Json repositorySettings(const Cluster& db);

// The Secrets with which a pod reaches the bucket; none for a volume.
std::vector<SecretMount> bucketMounts(const Cluster& db);

// The answer of the backup pod, if it is about the repository of the spec.
std::optional<base::Json> repositoryReport(const Cluster& db, const Observed& observed);

bool repositoryIsWritable(const Cluster& db, const Observed& observed);

// For archiving and for a restore. Requires neither field.
std::vector<SecretMount> memberBackupMounts(const Cluster& db);

// Requires `database.restore`.
base::Json restoreSettings(const Cluster& db);

}  // namespace plan
