#include "plan/database/cluster.h"

#include "plan/database/sharding/clusters.h"

namespace plan {

Cluster clusterOf(const api::ScalableApp& app, int64_t number) {
    const auto* status = number == 0 ? &app.lastStatus : clusterStatus(app.lastStatus, number);
    Cluster out{.app = app,
                .number = number,
                .spec = app.database.value_or(api::Database{}),
                .status = status == nullptr ? base::Json::object() : *status};
    if (number == 0) {
        return out;
    }
    auto& spec = out.spec;
    if (spec.sharding) {
        spec.replicas = spec.sharding->replicas.value_or(spec.replicas);
    }
    spec.objects.roles.clear();  // they are logins to `app`
    if (spec.backup) {           // the user's query is about tables in `app`, which is empty here
        spec.backup->rehearsal.query = api::Rehearsal().query;
    }
    return out;
}

}  // namespace plan
