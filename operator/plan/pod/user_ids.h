// Decides whether the operator or OpenShift's admission chooses the user ID of a pod.
#pragma once

#include "api/scalable_app.h"
#include "base/json_fwd.h"
#include "plan/stateful/member_set.h"

namespace plan {

// Removes `runAsUser`, `runAsGroup` and `fsGroup` if OpenShift assigns them. An existing
// StatefulSet never switches between fixed and assigned IDs, because its files already have an
// owner. Call it before applying `overrides`, whose `runAsUser` must stay.
void adaptUserIds(const api::ScalableApp& app, base::Json& podTemplate, const SetView& set = {});

bool hasAssignedUserId(const base::Json& podTemplate);

}  // namespace plan
