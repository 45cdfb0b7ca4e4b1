// Where the members archive WAL, and where a restore reads.
//
//   const auto id = plan::repositorySettings(db).id;
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/bucket/address.h"
#include "plan/database/bundle.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kBackupContainer = "backup";
inline constexpr const char* kBackupPoll = "backup/status";

// The copies of the files of the application's own bucket.
inline constexpr const char* kFilesPoll = "backup/files";
inline constexpr int64_t kFilesPort = 8009;       // of the sidecar in the bucket's pod
inline constexpr int64_t kFileServerPort = 8000;  // of a backup pod with a volume
inline constexpr const char* kFilesRequestModule = "scalableapp.backup.files.request";

// Of their CronJob, the sidecar's Service, and the Secret with the password of both servers.
inline std::string filesName(const std::string& app) {
    return app + "-files";
}

inline std::string repositoryName(const Cluster& db) {
    return backupName(db.app.name) + numberInNames(db);
}

// The folder of cluster 0 in the bucket. With the UID, an application of the same name in another
// Kubernetes cluster, such as a restored one, never writes into this one's archive.
std::string bucketPath(const api::ScalableApp& app, const api::Bucket& bucket);

// The folder of this cluster.
std::string repositoryPath(const Cluster& db, const api::Bucket& bucket);

// False in a region that follows.
bool takesBackups(const api::ScalableApp& app);

inline bool copiesFiles(const api::ScalableApp& app) {
    return hasOwnBucket(app) && takesBackups(app);
}

// The variable with the password of filesName(app).
base::Json filesPassword(const std::string& app);

// Empty without `database.restore`.
std::optional<contract::Restore> restoreSettings(const Cluster& db);

// The Secrets with which a pod reads the bucket of `database.restore`; none for an application.
std::vector<SecretMount> restoreMounts(const api::Restore& restore);

// The rest requires `database.backup`.

// The backup tier's work for one cluster. Sharding calls these for the further ones.
TierIntents backupIntents(const Cluster& db, const Observed& observed);
std::vector<PodRequest> backupPolls(const Cluster& db, const Observed& observed);
TierState backupState(const Cluster& db, const Observed& observed);

std::string encryptionSecretName(const api::ScalableApp& app);

// Its `id` changes with the destination.
contract::Repository repositorySettings(const Cluster& db);

// The Secrets with which a pod reaches the bucket; none for a volume.
std::vector<SecretMount> bucketMounts(const Cluster& db);

// The answer of the backup pod, if it is about the repository of the spec.
std::optional<base::Json> repositoryReport(const Cluster& db, const Observed& observed);

// Whether a new, empty database may not get its first release yet: the bucket has backups of an earlier
// one and the user has not decided, or it has not been searched. Defined in neighbors.cpp.
bool firstReleaseAwaitsBackups(const api::ScalableApp& app, const Observed& observed);

// WAL archiving and restores. Requires neither field.
DatabaseFeature backupFeature();

}  // namespace plan
