// The hooks through which backups, the pooler, sharding, regions and the migration guard configure
// the database's members. These features depend on the database's code, and the database knows them
// only through databaseFeatures().
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "plan/database/cluster.h"
#include "plan/database/contract.h"
#include "plan/tier.h"

namespace plan {

// The `wal_receiver_timeout` for imports and shard moves. Their source may send nothing for a while
// as it decodes a large transaction.
inline constexpr const char* kLogicalReceiverTimeout = "60s";

// A Secret that is mounted as the folder /etc/scalableapp/NAME (operator/patroni/paths.py).
struct SecretMount {
    std::string name;
    std::string secret;
    // Whether the pod starts without the Secret. Its program then reports the missing Secret
    // itself, with the field that names it.
    bool optional = false;
    std::string onlyKey = {};  // the only key to mount; empty: all keys
};

struct SettingsInput {
    const Cluster& db;
    const Observed* observed;   // null for the first settings, which are part of the pod template
    const base::Json& present;  // Patroni's dynamic configuration
    contract::Member before;    // the bundle's part of `present`
    bool hasTls;                // every member serves TLS
    bool hasNewDefaults;        // the stored settings have the key `scalableapp_created`
    bool createdSharded;
};

struct DynamicSettings {
    base::Json patroni;
    contract::Member member = {};
};

// The hooks of one feature. Each is called for every cluster, even if the spec lacks the feature.
struct DatabaseFeature {
    void (*settings)(const SettingsInput& given, DynamicSettings& out);
    // Returns the backup from which the first member restores its data, or nothing to run initdb.
    std::optional<contract::Restore> (*restore)(const Cluster& db) = nullptr;
    std::vector<SecretMount> (*mounts)(const Cluster& db) = nullptr;
    // May point the binding of a declared login somewhere other than cluster 0.
    void (*rebind)(const api::ScalableApp& app, const std::string& role, Binding& out) = nullptr;
    // Returns what backups have found when they checked the members' pages, or nothing if unknown.
    std::optional<base::Json> (*pageChecks)(const Cluster& db, const Observed& observed) = nullptr;
};

// Returns all features. Defined in plan/database_features.cpp.
const std::vector<DatabaseFeature>& databaseFeatures();

}  // namespace plan
