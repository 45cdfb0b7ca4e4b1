// What the database's objects are called.
//
//   plan::databaseName(app);     // "shop-pg": its StatefulSet, whose pods are shop-pg-0, ...
//   plan::databaseWriteName(app);  // "shop-pg-rw": the Service that leads to the primary
//   plan::databaseName(app, 2);  // "shop-pg-s2": cluster 2 of a sharded database
//
// Thread safety: pure functions.
#pragma once

#include <algorithm>
#include <cctype>
#include <string>
#include <string_view>

#include "api/scalable_app.h"

namespace plan {

inline constexpr const char* kDatabaseTier = "database";
inline constexpr const char* kDatabaseCondition = "DatabaseReady";
inline constexpr const char* kReplicationCondition = "ReplicationHealthy";
inline constexpr int64_t kPostgresPort = 5432;
inline constexpr int64_t kPatroniPort = 8008;  // also of the agent in poolers and the backup pod
inline constexpr int64_t kPgBackRestPort = 8432;
inline constexpr const char* kDataDirectory = "/data/pgdata";
inline constexpr const char* kSocketDirectory = "/var/run/postgresql";

// Who may order Patroni about, with the password of the same purpose.
inline constexpr const char* kPatroniUser = "operator";

// On a standby's pod while there is no primary: promote it although it may lack commits.
inline constexpr const char* kPromoteAnnotation = "scalableapp.dev/promote";
inline constexpr const char* kAcceptDataLoss = "accept-data-loss";

inline constexpr const char* kPostgresContainer = "postgres";
inline constexpr const char* kInstallContainer = "patroni";  // the init container

// On the members and on what Patroni writes down about them. The latter has no other label of ours:
// Patroni writes every second, and the operator would wake up for it.
inline constexpr const char* kPatroniLabel = "scalableapp.dev/patroni";

// The further clusters of a sharded database, with their backups.
inline constexpr const char* kShardingTier = "sharding";

inline constexpr std::string_view kShardPrefix = "shard_";  // of their names

// "s2"; "main" for cluster 0.
inline std::string clusterId(int64_t cluster) {
    return cluster == 0 ? "main" : "s" + std::to_string(cluster);
}

// The selectors of cluster 0 are immutable and take the whole tier, so the others are in another.
inline std::string memberTier(int64_t cluster) {
    return cluster == 0 ? kDatabaseTier : kShardingTier + ("/" + clusterId(cluster));
}

// The Secret with the passwords of PostgreSQL's own users, which all clusters share.
inline std::string databaseSecretName(const api::ScalableApp& app) {
    return app.name + "-pg";
}

inline std::string databaseName(const api::ScalableApp& app, int64_t cluster = 0) {
    return app.name + "-pg" + (cluster == 0 ? "" : "-" + clusterId(cluster));
}

inline std::string databaseWriteName(const api::ScalableApp& app, int64_t cluster = 0) {
    return databaseName(app, cluster) + "-rw";
}

inline std::string databaseReadName(const api::ScalableApp& app, int64_t cluster = 0) {
    return databaseName(app, cluster) + "-ro";
}

// The Secret with the CA that signs the certificates of members, poolers and the backup pod.
inline std::string databaseCaName(const api::ScalableApp& app) {
    return databaseSecretName(app) + "-ca";
}

// The Secret with the passwords that a region shares with the one that created the database.
inline std::string regionsSecretName(const api::ScalableApp& app) {
    return app.name + "-regions";
}

inline std::string hostOf(const api::ScalableApp& app, const std::string& service) {
    return service + "." + app.namespace_ + ".svc";
}

// The Secret with the address and the log-in of the application.
inline std::string databaseBindingName(const api::ScalableApp& app) {
    return app.name + "-database";
}

// "DATABASE_BILLING_URL", of "billing" and "URL".
inline std::string variableOf(const std::string& name, const std::string& part) {
    std::string upper = name;
    std::ranges::transform(upper, upper.begin(),
                           [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
    return "DATABASE_" + upper + "_" + part;
}

// Of the pooler's Deployment, Service and Secret.
inline std::string poolerName(const api::ScalableApp& app) {
    return app.name + "-pooler";
}

inline constexpr const char* kBackupTier = "backup";

// Of the Secret with a generated passphrase, and of the Service and the CronJob of cluster 0.
inline std::string backupName(const std::string& app) {
    return app + "-backup";
}

}  // namespace plan
