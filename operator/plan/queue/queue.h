// The message queue tier: a RabbitMQ cluster with quorum queues.
//
// It has a StatefulSet, a PodDisruptionBudget and a NetworkPolicy named <app>-rabbitmq, a Service
// for each broker (<app>-rabbitmq-0), and the clients' Service and binding Secret <app>-queue.
//
// A broker with an empty disk joins the existing cluster and never creates a second one (start.sh).
// A terminating broker waits until no queue needs it (stop.sh). So brokers can be replaced one by
// one without the operator, and an eviction is as safe as a rollout. Users, policies and queues are
// declared through the management API (topology.h), because RabbitMQ would import a definitions
// file again at each start, which undoes later changes.
#pragma once

#include "plan/queue/sets.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kQueueCondition = "QueueReady";

Tier queueTier();

}  // namespace plan
