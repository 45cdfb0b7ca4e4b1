// The StatefulSet and the PodDisruptionBudget of a MemberSet.
//
// Members start in parallel. With an ordered start after a total outage, one broken member would
// keep the others down. The operator replaces members itself, because only the tier knows a safe
// order.
#pragma once

#include <cstdint>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/stateful/kept_template.h"
#include "plan/stateful/member_set.h"

namespace plan {

struct StatefulSetSpec {
    int64_t replicas = 0;  // can exceed the set's size during a scale-down
    base::Json pod;        // the pod template; its labels include the set's selector
    // Whether running members keep their template (kept_template.h). Set it to false if they never
    // worked.
    bool keepsTemplate = true;
    // Every value that shapes `pod` and does not come from the operator's code: templateInputs(),
    // and what the tier adds to it.
    base::Json inputs = base::Json::object();
};

// Returns the StatefulSet. Its PVCs are deleted with it or retained, as `deletionPolicy` says. The
// tier has to create the headless Service of the same name.
base::Json statefulSet(const api::ScalableApp& app, const MemberSet& set, const SetView& view,
                       StatefulSetSpec spec);

// Returns a PodDisruptionBudget for the set with maxUnavailable 1.
base::Json memberBudget(const api::ScalableApp& app, const MemberSet& set, const std::string& name);

}  // namespace plan
