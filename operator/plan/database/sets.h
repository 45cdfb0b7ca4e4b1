// The database as a replicated set.
//
//   SetView view = plan::observeSet(plan::databaseSet(app), observed);
//
// Thread safety: pure function.
#pragma once

#include "plan/database/names.h"
#include "plan/pooler/binding.h"
#include "plan/stateful/member_set.h"

namespace plan {

// The Secret that the application's pods connect with.
inline std::string applicationBindingName(const api::ScalableApp& app) {
    return poolerIsBound(app) ? poolerName(app) : databaseBindingName(app);
}

inline MemberSet databaseSet(const api::ScalableApp& app) {
    return {.tier = memberTier(app),
            .id = clusterId(app),
            .name = databaseName(app),
            .binding = applicationBindingName(app),
            .size = app.database->replicas + 1,
            .storageGiB = app.database->storage.sizeGiB,
            .storageClass = app.database->storage.storageClassName};
}

}  // namespace plan
