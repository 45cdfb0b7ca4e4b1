// The database as a replicated set.
//
//   SetView view = plan::observeSet(plan::databaseSet(db), observed);
//
// Thread safety: pure function.
#pragma once

#include "plan/database/cluster.h"
#include "plan/stateful/member_set.h"

namespace plan {

// An application whose database already serves changes over only after a pooler has been ready.
inline bool poolerIsBound(const api::ScalableApp& app) {
    return app.database && app.database->pooler &&
           app.remembered.poolerBound.value_or(app.remembered.cluster(0).database.timeline == 0);
}

// The Secret that the application's pods connect with.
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
