// The backup repository to which the database archives WAL, and the source that a restore reads.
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

// These constants are for backing up the files in the application's own bucket (`spec.bucket`).
inline constexpr const char* kFilesPoll = "backup/files";
inline constexpr int64_t kFilesPort = 8009;       // the sidecar's port in the bucket's pod
inline constexpr int64_t kFileServerPort = 8000;  // where the backup pod receives the files
inline constexpr const char* kFilesRequestModule = "scalableapp.backup.files.request";

// Returns the name of the CronJob that backs up the bucket's files. The backup sidecar's Service
// and the Secret with the password have the same name.
inline std::string filesName(const std::string& app) {
    return app + "-files";
}

inline std::string repositoryName(const Cluster& db) {
    return backupName(db.app.name) + numberInNames(db);
}

// Returns the folder of database cluster 0 in the backup bucket. The path includes the
// application's UID, so that an application of the same name in another Kubernetes cluster never
// writes into this folder.
std::string bucketPath(const api::ScalableApp& app, const api::Bucket& bucket);

std::string repositoryPath(const Cluster& db, const api::Bucket& bucket);

// Whether the spec asks for backups and this region takes them. A standby region takes none.
bool takesBackups(const api::ScalableApp& app);

inline bool copiesFiles(const api::ScalableApp& app) {
    return hasOwnBucket(app) && takesBackups(app);
}

// Returns the environment variable with the password from the Secret filesName(app).
base::Json filesPassword(const std::string& app);

// Returns the settings for a restore, or nothing if the spec has no `database.restore`.
std::optional<contract::Restore> restoreSettings(const Cluster& db);

// Returns the Secrets with which a pod reads the bucket of `database.restore`. The list is empty if
// the restore reads from another application.
std::vector<SecretMount> restoreMounts(const api::Restore& restore);

// The functions below require `database.backup`, unless noted otherwise.

// These plan, poll and report one database cluster's backups. The sharding tier calls them too.
TierIntents backupIntents(const Cluster& db, const Observed& observed);
std::vector<PodRequest> backupPolls(const Cluster& db, const Observed& observed);
TierState backupState(const Cluster& db, const Observed& observed);

std::string encryptionSecretName(const api::ScalableApp& app);

// Returns the repository's settings. Their `id` changes whenever the destination changes.
contract::Repository repositorySettings(const Cluster& db);

// Returns the Secrets with which a pod reaches the backup bucket, or none for backups on a volume.
std::vector<SecretMount> bucketMounts(const Cluster& db);

// Returns the backup pod's report, if the report is about the repository that the spec names.
std::optional<base::Json> repositoryReport(const Cluster& db, const Observed& observed);

// Whether the first release on a new, empty database has to wait. It waits until the bucket has
// been searched for backups of an earlier database, and until the user has decided about any that
// were found. Defined in neighbors.cpp.
bool firstReleaseAwaitsBackups(const api::ScalableApp& app, const Observed& observed);

// Returns the hooks through which the database tier gets its settings for WAL archiving and
// restores. They also work if the spec has neither `database.backup` nor `database.restore`.
DatabaseFeature backupFeature();

}  // namespace plan
