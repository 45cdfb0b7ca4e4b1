// The StatefulSet and the PodDisruptionBudget of a MemberSet.
//
//   Json object = plan::statefulSet(app, set, view, {.replicas = 3, .pod = pod, .inputs = inputs});
//
// Members start in parallel: in order, one that cannot start would keep the others down after a loss
// of all. The operator replaces them itself, because only the tier knows which member may go when.
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/stateful/kept_template.h"
#include "plan/stateful/member_set.h"

namespace plan {

struct StatefulSetSpec {
    int64_t replicas = 0;  // more than the set's size during a scale-down
    base::Json pod;        // the template; its labels include the set's selector
    // Whether running members keep their template (kept_template.h). False if they never worked.
    bool keepsTemplate = true;
    // Every value that shapes `pod` and does not come from the operator's code: templateInputs(),
    // and what the tier adds to it.
    base::Json inputs = base::Json::object();
};

// Its PVCs are deleted with it or retained, as `deletionPolicy` says. The tier creates the headless
// Service of the same name.
base::Json statefulSet(const api::ScalableApp& app, const MemberSet& set, const SetView& view,
                       StatefulSetSpec spec);

// A PodDisruptionBudget with maxUnavailable 1.
base::Json memberBudget(const api::ScalableApp& app, const MemberSet& set, const std::string& name);

}  // namespace plan
