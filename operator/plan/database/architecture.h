// Keeps the members of a cluster, and the Jobs that open its data, on the CPU architecture of that
// data. Some indexes miss rows on another architecture (operator/patroni/collation.py).
//
// The architecture is known only once a primary runs, and a new pod template replaces every member.
// So the members are pinned only when one is found on another architecture, or with a requested
// restart. Jobs use pinToData() in for_backups.h. A pod template that names `kubernetes.io/arch`
// itself is never changed.
#pragma once

#include "base/json.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

// Records the data's architecture on the StatefulSet, so that it is known while no member runs.
void recordArchitecture(const SetView& view, const DatabaseCluster& cluster, TierIntents& out);

// Adds a node selector for the data's architecture to `statefulSet` if needed. `rendered` is the
// template before withKeptTemplate(). The selector is added afterwards, so that it changes neither
// of that function's hashes.
void pinMembers(const SetView& view, const DatabaseCluster& cluster, const base::Json& rendered,
                base::Json& statefulSet);

// Adds the required architecture to the message about an unschedulable member.
void explainPin(const Cluster& db, const SetView& view, TierState& out);

}  // namespace plan
