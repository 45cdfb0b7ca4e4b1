// One change at a time: which member may be made anew, restart or go now.
//
//   auto step = plan::nextStep(db, view, observed, size);
//   if (step.replaced != nullptr) { ... delete that pod ... }
//
// Standbys first, each until it follows again; the primary last, which hands over as it leaves
// (operator/patroni/leave.py). Nothing is touched while a member is missing, unless that one is the
// very one to be replaced. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/json.h"
#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/types.h"

namespace plan {

struct DatabaseStep {
    const base::Json* replaced = nullptr;  // a pod
    std::optional<PodRequest> command = {};
    // Removes the requests for a switchover or a promotion that are over.
    std::vector<AnnotationPatch> answered = {};
    bool allSynchronous = false;  // see switchover.h
};

// The members that the StatefulSet is to have now: fewer are asked for one by one, so that the place
// of the primary never has to go to a member that leaves as well.
int64_t membersNow(const MemberSet& set, const SetView& view, const DatabaseCluster& cluster);

// `size`: the number of members to end with. A primary that is next to be scaled away switches over.
DatabaseStep nextStep(const Cluster& db, const SetView& view, const Observed& observed,
                      int64_t size);

}  // namespace plan
