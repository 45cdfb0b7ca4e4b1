// What backups, the pooler, sharding, regions and the guard of migrations add to the members of a
// cluster. Each of them uses the database's code, and the database knows them only through this list.
//
//   for (const auto& feature : plan::databaseFeatures()) { feature.settings(given, out); }
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "plan/database/cluster.h"
#include "plan/database/contract.h"
#include "plan/tier.h"

namespace plan {

// The source of an import or a move may send nothing for a while as it decodes a large transaction.
inline constexpr const char* kLogicalReceiverTimeout = "60s";

// A Secret as the folder /etc/scalableapp/NAME (operator/patroni/paths.py).
struct SecretMount {
    std::string name;
    std::string secret;
    // The program reports a missing Secret itself, with the field that names it.
    bool optional = false;
    std::string onlyKey = {};  // empty: all keys
};

struct SettingsInput {
    const Cluster& db;
    const Observed* observed;   // null: the first settings, which are part of the pod template
    const base::Json& present;  // Patroni's dynamic configuration
    contract::Member before;    // the bundle's part of it
    bool hasTls;                // every member serves it
    bool hasNewDefaults;        // its stored settings have `scalableapp_created`
    bool createdSharded;
};

struct DynamicSettings {
    base::Json patroni;
    contract::Member member = {};
};

// Each function is called for every cluster, also if the spec lacks the feature.
struct DatabaseFeature {
    void (*settings)(const SettingsInput& given, DynamicSettings& out);
    // Where the first member gets its data; empty: from initdb.
    std::optional<contract::Restore> (*restore)(const Cluster& db) = nullptr;
    std::vector<SecretMount> (*mounts)(const Cluster& db) = nullptr;
    // May lead the binding of a declared login somewhere else than to cluster 0.
    void (*rebind)(const api::ScalableApp& app, const std::string& role, Binding& out) = nullptr;
    // What backups have found when they read the members' pages; empty: not known.
    std::optional<base::Json> (*pageChecks)(const Cluster& db, const Observed& observed) = nullptr;
};

// In plan/database_features.cpp.
const std::vector<DatabaseFeature>& databaseFeatures();

}  // namespace plan
