// A switchover that a person asks for with an annotation on the primary's pod, as an Operation.
//
//   Switchover switchover = plan::switchoverOf(db, view, cluster, observed);
//
// Steps: `Preparing` (only for a named standby that is not synchronous yet), `Switching`, and then
// `Succeeded` or `Failed`. The annotation is removed at the end; removing it earlier cancels.
// Thread safety: pure function.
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
    // Only a synchronous standby may take over, and Patroni cannot be told which one to appoint. So
    // all standbys are synchronous until the named one is the primary.
    bool allSynchronous = false;
};

Switchover switchoverOf(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                        const Observed& observed);

}  // namespace plan
