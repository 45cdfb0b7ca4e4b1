// Describes a database cluster as a MemberSet (stateful/member_set.h).
#pragma once

#include "plan/database/cluster.h"
#include "plan/stateful/member_set.h"

namespace plan {

// Whether the application's pods connect through the pooler. With a new database they do so from
// the start. If the pooler is added later, they switch to it once a pooler pod has been ready.
inline bool poolerIsBound(const api::ScalableApp& app) {
    return app.database && app.database->pooler &&
           app.status.pooler->bound.value_or(app.status.database->timeline == 0);
}

// Returns the name of the Secret that the application's pods connect with.
inline std::string applicationBindingName(const api::ScalableApp& app) {
    return poolerIsBound(app) ? poolerName(app) : databaseBindingName(app);
}

inline MemberSet databaseSet(const Cluster& db) {
    return {.tier = db.tier(),
            .id = db.id(),
            .name = db.name(),
            .binding = applicationBindingName(db.app),
            .size = db.spec.replicas + 1,
            .storageGiB = db.spec.storage.sizeGiB,
            .storageClass = db.spec.storage.storageClassName};
}

}  // namespace plan
