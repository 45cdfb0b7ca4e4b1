// The cache tier: Redis, with Sentinel for failover.
//
// It has the StatefulSet <app>-redis with one or three pods, a Service that gives each pod a fixed
// address, and the Services -rw, -ro and -sentinel. Sessions have a separate StatefulSet,
// <app>-sessions.
//
// Sentinel elects the primary and the operator only observes, so failover also works while the
// operator or the API server is down. A Redis that has just started is hidden from Sentinel and
// from clients until it has the data of the others (join.sh), so an empty Redis never overwrites a
// full one. Pods are replaced one by one, the primary last and after a switchover (stop.sh).
#pragma once

#include "plan/tier.h"

namespace plan {

Tier cacheTier();

}  // namespace plan
