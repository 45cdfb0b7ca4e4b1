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
#include "plan/database/bundle.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kBackupContainer = "backup";
inline constexpr const char* kBackupPoll = "backup/status";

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

// WAL archiving and restores. Requires neither field.
DatabaseFeature backupFeature();

}  // namespace plan
