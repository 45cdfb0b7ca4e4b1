// The RabbitMQ policies that carry the limits of the queues.
//
//   for (const auto& [queue, deadLetters] : plan::wantedQueues(app, series)) { ... }
//
// A broker refuses a policy with a key that it does not know, so the keys depend on its release.
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "plan/queue/versions.h"

namespace plan {

struct WantedQueue {
    std::string name;   // in RabbitMQ, and of its policy
    base::Json policy;  // null: it needs none
};

struct QueuePair {
    WantedQueue queue;
    WantedQueue deadLetters;
};

std::vector<QueuePair> wantedQueues(const api::ScalableApp& app, Series series);

// For the quorum queues that programs declare. The space keeps it apart from every queue's name.
inline constexpr const char* kFallbackPolicy = "scalableapp defaults";
// Null: this release needs none.
base::Json fallbackPolicy(Series series);

// The same pattern in other words, and back. RabbitMQ hands a policy to its queues only when it
// changes, so this is the way to reach a queue that has missed it.
std::string respelled(const std::string& pattern);

// Names the first worker whose `maxProcessingSeconds` this release cannot follow. Empty: none.
std::string consumerTimeoutWarning(const api::ScalableApp& app, Series series);

}  // namespace plan
