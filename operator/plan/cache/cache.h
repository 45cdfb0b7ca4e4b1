// The cache tier: Redis, with Sentinel for failover.
//
// It has the StatefulSet <app>-redis with one or three members, a Service that gives each member a
// fixed address, and the Services -rw, -ro and -sentinel. Sessions have a separate set,
// <app>-sessions.
//
// Sentinel elects the primary and the operator only observes, so failover also works while the
// operator or the API server is down. A new Redis stays hidden until it has the data of its set
// (join.sh), so no order of restarts can replace full data with empty data. Pods are replaced one
// by one, the primary last and after a switchover (stop.sh).
#pragma once

#include "plan/tier.h"

namespace plan {

Tier cacheTier();

}  // namespace plan
