// The StatefulSet and the PodDisruptionBudget of a MemberSet (a group of replicated servers).
//
// The pods start in parallel. With an ordered start after a total outage, one broken pod would keep
// the others down. The update strategy is OnDelete: the operator replaces the pods itself, because
// the safe order depends on the kind of server.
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
    // Whether the pods keep their running template across operator upgrades (kept_template.h). Set
    // it to false for pods that have never worked.
    bool keepsTemplate = true;
    // The settings that `pod` is built from, such as the image: templateInputs() plus any that the
    // tier adds. When they change, the pods get the new template even with `keepsTemplate`.
    base::Json inputs = base::Json::object();
};

// Returns the StatefulSet. Its PVCs are deleted with it or retained, as `deletionPolicy` says. The
// tier has to create the headless Service of the same name.
base::Json statefulSet(const api::ScalableApp& app, const MemberSet& set, const SetView& view,
                       StatefulSetSpec spec);

// Returns a PodDisruptionBudget for the set with maxUnavailable 1.
base::Json memberBudget(const api::ScalableApp& app, const MemberSet& set, const std::string& name);

}  // namespace plan
