// Keeps the members of a cluster, and the Jobs that open its data, on the CPU architecture of that data.
// Some indexes miss rows on another one (operator/patroni/collation.py).
//
//   plan::pinMembers(view, cluster, rendered, statefulSet);
//
// The architecture is known only once a primary runs, and a new pod template replaces every member. So
// the members are pinned when one is found on another architecture, or with a requested restart.
// Jobs use pinToData() of for_backups.h. A pod template that names `kubernetes.io/arch` itself
// is never changed.
// Thread safety: pure functions.
#pragma once

#include "base/json.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

// Notes the data's architecture on the StatefulSet, where it is also known while no member runs.
void recordArchitecture(const SetView& view, const DatabaseCluster& cluster, TierIntents& out);

// `rendered`: the template before withKeptTemplate(). The pin is added afterwards, so that it is in
// neither of the hashes.
void pinMembers(const SetView& view, const DatabaseCluster& cluster, const base::Json& rendered,
                base::Json& statefulSet);

// Adds the pin to the cause of a member that no node can take.
void explainPin(const Cluster& db, const SetView& view, TierState& out);

}  // namespace plan
