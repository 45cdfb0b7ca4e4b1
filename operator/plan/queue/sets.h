// The brokers as a replicated set, and the names of their objects.
//
//   SetView view = plan::observeSet(plan::brokerSet(app), observed);
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "plan/stateful/member_set.h"

namespace plan {

inline constexpr int64_t kAmqpPort = 5672;

// On a claim: a member of a cluster has its data there.
inline constexpr const char* kMemberAnnotation = "scalableapp.dev/queue-member";

// On the first broker's pod: it may found a cluster.
inline constexpr const char* kMayFoundAnnotation = "scalableapp.dev/may-found";

MemberSet brokerSet(const api::ScalableApp& app);

// Of a broker's pod and of its Service.
std::string brokerAt(const api::ScalableApp& app, int64_t number);

// Of the StatefulSet; its pods have a number behind it.
std::string brokerName(const api::ScalableApp& app);

// Of the Service for clients, and of the Secret with their binding.
std::string queueServiceName(const api::ScalableApp& app);

// Where clients find a broker that is ready.
std::string queueHost(const api::ScalableApp& app);

}  // namespace plan
