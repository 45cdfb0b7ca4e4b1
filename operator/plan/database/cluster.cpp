#include "plan/database/cluster.h"

#include "plan/common/children.h"

namespace plan {

Cluster clusterOf(const api::ScalableApp& app, int64_t number) {
    Cluster out{.app = app, .number = number, .spec = app.database.value_or(api::Database{})};
    if (number == 0) {
        return out;
    }
    auto& spec = out.spec;
    if (spec.sharding) {
        spec.replicas = spec.sharding->replicas.value_or(spec.replicas);
    }
    // The roles in the spec use the database `app`, which only cluster 0 has.
    spec.objects.roles.clear();
    if (spec.backup) {  // the user's query for restore tests needs tables that only cluster 0 has
        spec.backup->rehearsal.query = api::Rehearsal().query;
    }
    return out;
}

std::vector<Cluster> existingClusters(const api::ScalableApp& app, const Observed& observed) {
    std::vector<Cluster> out{clusterOf(app)};
    const int64_t most = out.front().spec.sharding ? api::kMostClusters : 1;
    for (int64_t number = 1; number < most; ++number) {
        if (findChild(observed, "StatefulSet", databaseName(app, number)) != nullptr) {
            out.push_back(clusterOf(app, number));
        }
    }
    return out;
}

}  // namespace plan
