// The objects that the operator declares in RabbitMQ: the application's user, and for each queue of
// the spec a quorum queue, a dead-letter queue and the policy that links them.
//
// A message that is rejected, delivered too often or expired moves from `orders` to `orders.dead`,
// and is removed only once it has arrived there. Limits are policies, so they change without a new
// queue. Other objects in the brokers belong to the application and are left alone.
//
// Each step waits until the brokers show the one before: policies, the dead-letter queue, the
// queue, and last the application's permissions, so that the application cannot declare a queue
// first. A queue counts as declared only when it reports its limits.
#pragma once

#include <optional>
#include <vector>

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kClientUser = "app";
inline constexpr const char* kClientPurpose = "queue";

// An annotation of the clients' Service that stores Topology::verified.
inline constexpr const char* kVerifiedAnnotation = "scalableapp.dev/queues-verified";

struct Topology {
    bool known = false;  // whether a broker has responded
    // The requests that declare missing settings and queues. Queues wait until all brokers are
    // present, so that each broker gets a replica.
    std::vector<PodRequest> settings;
    std::vector<PodRequest> queues;
    // The requests that add missing replicas to queues. Such a queue works meanwhile.
    std::vector<PodRequest> copies;
    // Whether every queue has reported the limits of the spec, now or earlier.
    bool inForce = false;
    // A hash of the limits that all queues last reported. While a node is lost, the brokers report
    // on queues too slowly, and the hash lets a release continue if it changes no queue.
    std::string verified;
    std::optional<Cause> problem;  // a problem that only a user can solve

    bool complete() const { return inForce && settings.empty() && queues.empty() && !problem; }
};

// Returns whether the last status, for this generation of the spec, found everything declared.
bool wasDeclared(const api::ScalableApp& app);

std::vector<PodRequest> topologyPolls(const api::ScalableApp& app, const Observed& observed);

Topology topologyOf(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
