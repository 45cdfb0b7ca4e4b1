// Keeps a database cluster's pods, and the Jobs that open its data, on the CPU architecture that
// wrote the data. Some indexes miss rows on another architecture (operator/patroni/collation.py).
//
// The architecture is known only once a primary runs, and adding a node selector then restarts all
// pods. So the selector is added only when a pod is found on another architecture, or when the user
// requests a restart anyway. Jobs get it from pinToData() in for_backups.h. A pod template that
// already names `kubernetes.io/arch` is never changed.
#pragma once

#include "base/json.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

// Records the data's architecture on the StatefulSet, so that it is known while no member runs.
void recordArchitecture(const SetView& view, const DatabaseCluster& cluster, TierIntents& out);

// Adds a node selector for the data's CPU architecture to `statefulSet` if needed. `rendered` is
// the pod template built from the spec. Call this after withKeptTemplate(), which hashes the
// template to detect changes and must not see the selector.
void pinMembers(const SetView& view, const DatabaseCluster& cluster, const base::Json& rendered,
                base::Json& statefulSet);

// Adds the required architecture to the message about an unschedulable member.
void explainPin(const Cluster& db, const SetView& view, TierState& out);

}  // namespace plan
