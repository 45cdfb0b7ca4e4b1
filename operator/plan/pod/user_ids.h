// Who chooses the user ID of a server, a proxy or a task: the operator, or OpenShift's admission.
//
//   plan::adaptUserIds(app, pod, view);   // before the overrides, whose `runAsUser` holds
//
// Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "base/json_fwd.h"
#include "plan/stateful/member_set.h"

namespace plan {

// Removes user, group and `fsGroup` from the template if the cluster assigns them. A set that exists
// keeps its choice, because its data has an owner.
void adaptUserIds(const api::ScalableApp& app, base::Json& podTemplate, const SetView& set = {});

bool hasAssignedUserId(const base::Json& podTemplate);

}  // namespace plan
