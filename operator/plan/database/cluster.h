// One PostgreSQL cluster of an application. A database is cluster 0, and sharding adds further ones,
// which the same functions plan.
//
//   const plan::Cluster db = plan::clusterOf(app, 2);
//   plan::TierState state = plan::databaseState(db, observed);
//
// Thread safety: pure functions; a Cluster refers to its application.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/database/names.h"
#include "plan/types.h"

namespace plan {

struct Cluster {
    const api::ScalableApp& app;
    int64_t number = 0;
    api::Database spec;  // `spec.database` as it applies to this cluster
    const api::RememberedCluster& remembered;

    std::string id() const { return clusterId(number); }
    std::string tier() const { return memberTier(number); }
    std::string name() const { return databaseName(app, number); }
    std::string writeName() const { return databaseWriteName(app, number); }
    std::string readName() const { return databaseReadName(app, number); }
};

// Requires `database`.
Cluster clusterOf(const api::ScalableApp& app, int64_t number = 0);

// Cluster 0, and the further ones that have a StatefulSet, in order.
std::vector<Cluster> existingClusters(const api::ScalableApp& app, const Observed& observed);

// A further cluster's names end with its number alone: "-s3" is taken, and there is no room for more.
inline std::string numberInNames(const Cluster& db) {
    return db.number == 0 ? "" : std::to_string(db.number);
}

inline std::string backupTierOf(const Cluster& db) {
    return db.number == 0 ? kBackupTier : kShardingTier + ("/backup" + numberInNames(db));
}

// Makes a function of a Tier out of one that takes a Cluster.
template <auto Function>
auto ofFirstCluster(const api::ScalableApp& app, const Observed& observed) {
    return Function(clusterOf(app), observed);
}

}  // namespace plan
