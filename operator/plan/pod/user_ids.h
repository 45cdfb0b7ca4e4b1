// Decides whether the operator or OpenShift's admission chooses the user ID of a pod.
#pragma once

#include "api/scalable_app.h"
#include "base/json_fwd.h"
#include "plan/stateful/member_set.h"

namespace plan {

// Removes the user, the group and `fsGroup` from the template if the cluster assigns them. An
// existing set keeps its choice, because its data already has an owner. Call it before the
// overrides, whose `runAsUser` must stay.
void adaptUserIds(const api::ScalableApp& app, base::Json& podTemplate, const SetView& set = {});

bool hasAssignedUserId(const base::Json& podTemplate);

}  // namespace plan
