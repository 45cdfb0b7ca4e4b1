// A switchover that a user requests with an annotation on the primary's pod.
//
// It is an Operation (stateful/operation.h) with the steps `Preparing` (only for a named standby
// that is not synchronous yet), `Switching`, and then `Succeeded` or `Failed`. The operator removes
// the annotation at the end. Removing it earlier cancels the switchover.
#pragma once

#include <optional>
#include <vector>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/stateful/operation.h"

namespace plan {

struct Switchover {
    Progress progress;
    std::optional<PodRequest> command = {};
    std::vector<AnnotationPatch> removedRequests = {};
    // Whether all standbys are made synchronous until the named one is the primary. Only a
    // synchronous standby may take over, and Patroni has no setting to choose that standby.
    bool allSynchronous = false;
};

Switchover switchoverOf(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                        const Observed& observed);

}  // namespace plan
