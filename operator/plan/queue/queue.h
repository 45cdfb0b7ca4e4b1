// The message queue tier: a RabbitMQ cluster with quorum queues.
//
// It has the StatefulSet, PodDisruptionBudget and NetworkPolicy <app>-rabbitmq, a Service with a
// stable name for each broker (<app>-rabbitmq-0), and the clients' Service and binding Secret
// <app>-queue.
//
// A broker with an empty disk joins and never creates a second cluster (start.sh), and a
// terminating broker waits until no queue needs it (stop.sh). So brokers can be replaced one by one
// without the operator, and an eviction is as safe as a rollout. Users, policies and queues are
// declared through the management API (topology.h), because RabbitMQ would read a file at each
// start and undo later changes.
#pragma once

#include "plan/queue/sets.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kQueueCondition = "QueueReady";

Tier queueTier();

}  // namespace plan
