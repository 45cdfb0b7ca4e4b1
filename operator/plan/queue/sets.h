// Describes the RabbitMQ brokers as a MemberSet, and names their Kubernetes objects.
#pragma once

#include <cstdint>
#include <string>

#include "plan/stateful/member_set.h"

namespace plan {

inline constexpr int64_t kAmqpPort = 5672;

// The annotation that marks a PVC whose broker has joined the RabbitMQ cluster.
inline constexpr const char* kMemberAnnotation = "scalableapp.dev/queue-member";

// An annotation on the first broker's pod that lets this broker create a new RabbitMQ cluster.
inline constexpr const char* kMayFoundAnnotation = "scalableapp.dev/may-found";

MemberSet brokerSet(const api::ScalableApp& app);

// Returns the name of a broker's pod and of its Service.
std::string brokerAt(const api::ScalableApp& app, int64_t number);

std::string brokerName(const api::ScalableApp& app);

// Returns the name of the clients' Service and of their binding Secret.
std::string queueServiceName(const api::ScalableApp& app);

// Returns the host name at which clients reach a ready broker.
std::string queueHost(const api::ScalableApp& app);

}  // namespace plan
