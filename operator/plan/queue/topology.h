// What is declared in the brokers: the application's user, and for each queue of the spec a quorum
// queue, a queue for its dead letters and the policy that joins them.
//
//   Topology topology = plan::topologyOf(app, observed);   // from the answer to topologyPolls
//   if (!topology.complete()) { ... send what declares the rest ... }
//
// A message that was rejected, handed out too often or too old goes from `orders` to `orders.dead`,
// and is removed only when it has arrived there. Limits are policies, which change without a new
// queue. What else there is in the brokers is the application's own and stays.
//
// Each step waits until the brokers show the one before: policies, the dead-letter queue, the queue,
// and last the application's permissions, so that no program declares a queue first. A queue counts
// only when it reports its limits itself. Thread safety: pure functions.
#pragma once

#include <optional>
#include <vector>

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kClientUser = "app";
inline constexpr const char* kClientPurpose = "queue";

// On the clients' Service: Topology::verified.
inline constexpr const char* kVerifiedAnnotation = "scalableapp.dev/queues-verified";

struct Topology {
    bool known = false;  // a broker has answered
    // What declares that which is missing. Queues want all brokers there: each is to have a copy.
    std::vector<PodRequest> settings;
    std::vector<PodRequest> queues;
    // Add brokers to queues that lack them. Such a queue works meanwhile.
    std::vector<PodRequest> copies;
    // Every queue has reported that it has the limits of the spec, now or before.
    bool inForce = false;
    // A hash of the limits that all queues last reported. While a node is lost the brokers are too
    // slow to report on queues, and this lets a release that changes no queue go on.
    std::string verified;
    std::optional<Cause> problem;  // that only a person can solve

    bool complete() const { return inForce && settings.empty() && queues.empty() && !problem; }
};

// All was declared when the status of this spec was written.
bool wasDeclared(const api::ScalableApp& app);

std::vector<PodRequest> topologyPolls(const api::ScalableApp& app, const Observed& observed);

Topology topologyOf(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
