#include "plan/database/cluster.h"

namespace plan {

Cluster clusterOf(const api::ScalableApp& app, int64_t number) {
    Cluster out{.app = app,
                .number = number,
                .spec = app.database.value_or(api::Database{}),
                .remembered = app.remembered.cluster(number)};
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
