// The message queue: a RabbitMQ cluster whose queues are kept by a majority of its brokers.
//
//   StatefulSet, PodDisruptionBudget and NetworkPolicy <app>-rabbitmq, a Service for each broker
//   (<app>-rabbitmq-0: a name that stays while its pod's address changes), and <app>-queue, where
//   the application's programs find it; its Secret of the same name is their binding.
//
// Decisions: a broker with an empty disk joins and never founds a second cluster (start.sh), and one
// that is to go waits until no queue needs it (stop.sh). So the StatefulSet may replace them one
// after the other without the operator, and an eviction is as safe as a rollout. Users, policies and
// queues are declared by the management interface (topology.h) and not by a file: RabbitMQ would
// read that at each start and put back what has been changed since. Thread safety: pure functions.
#pragma once

#include "plan/queue/sets.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kQueueCondition = "QueueReady";

Tier queueTier();

}  // namespace plan
