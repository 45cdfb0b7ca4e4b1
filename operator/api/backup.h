// The fields of `spec.database.backup` and `spec.database.restore`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "api/fields.h"
#include "api/pod_fields.h"

namespace api {

enum class Store { S3, Gcs, Azure };

// Returns the spec field for a kind of object storage: "s3", "gcs" or "azure".
const char* fieldOf(Store store);

struct Bucket {
    Store store = Store::S3;
    std::string endpoint;              // empty: the provider's public endpoint
    std::string bucket;                // for Azure, the container
    std::string region = "us-east-1";  // only for S3
    std::string account;               // only for Azure
    std::string path;
    std::string secretName;  // the credentials; empty to use the pod's cloud identity
    bool operator==(const Bucket&) const = default;
};

struct Rehearsal {
    bool enabled = true;
    std::string schedule = "0 5 * * SUN";
    std::string query = "SELECT pg_size_pretty(pg_database_size(current_database()))";
    int64_t timeoutSeconds = 21600;
    bool operator==(const Rehearsal&) const = default;
};

struct Backup {
    std::string schedule = "0 3 * * *";
    std::string timeZone;
    int64_t retentionDays = 14;
    bool keepsServing = false;  // true for `whenStalled: KeepServing`
    std::optional<Bucket> bucket;
    std::string encryptionSecretName;  // empty: the operator creates the Secret
    Storage storage{.sizeGiB = 20};    // the backup volume, used without a bucket
    Rehearsal rehearsal;
    Resources resources;
    Overrides overrides;
    bool operator==(const Backup&) const = default;
};

// The source of a restore. Either `application` or `bucket` is set.
struct Restore {
    std::string application;
    std::optional<Bucket> bucket;
    std::string encryptionSecretName;
    std::string targetTime;  // the time to restore to; empty for the latest state
    bool allowDamaged = false;
    bool operator==(const Restore&) const = default;
};

void readBackup(Fields& database, std::optional<Backup>& out);
void readRestore(Fields& database, std::optional<Restore>& out);

}  // namespace api
