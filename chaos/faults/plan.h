// Planning helpers that faults share. They choose the target pods, predict the remaining capacity,
// and check the plan against the blast radius (checkCaps) and the tiers' minimums (checkCapacity).
#pragma once

#include <string>
#include <vector>

#include "chaos/faults/fault.h"

namespace chaos::faults {

// Returns the pods that may be targeted: not ended, not being deleted, and in `zone` and `role` if
// those are set. They are sorted by name, so that a seed always selects the same pods.
std::vector<topology::Pod> candidates(std::vector<topology::Pod> pods, const std::string& zone,
                                      const std::string& role);
// Returns the candidates that match the target's zone, role and worker.
std::vector<topology::Pod> candidates(std::vector<topology::Pod> pods,
                                      const api::ChaosTarget& target);

std::vector<run::Target> choose(const std::vector<topology::Pod>& candidates, size_t count,
                                uint64_t seed);
run::Target targetOf(const topology::Pod& pod);

// Returns the pods of the tier that spec.target names.
std::vector<topology::Pod> tierPods(const Scene& scene);

// Returns a plan that predicts the ready pods left without the targets, for each tier and for each
// zone of the tier that spec.target names.
Plan planOf(const Scene& scene, std::vector<run::Target> targets);

// These return the highest percentage of requests that the targets served, which fail until the
// loss is detected. shareInZone() is for the clients of the worst zone, because a Service may keep
// clients in their zone. shareOfAll() is for all clients, summed over the tiers.
int64_t shareInZone(const Plan& plan);
int64_t shareOfAll(const Plan& plan);

// Sums the prediction over all tiers, in total and by zone, for faults that hit every tier.
void overWholeApp(Plan& plan, const Scene& scene);
std::optional<int64_t> wantedByWholeApp(const Scene& scene);

// These functions refuse a plan. A plan that is already refused keeps its first refusal.
void refuse(Plan& plan, const std::string& reason, const std::string& message);
void checkCaps(Plan& plan, const Scene& scene, int64_t pods);
void checkCapacity(Plan& plan, const Scene& scene);

// Returns the nodes of a zone.
std::vector<topology::Node> nodesIn(const Scene& scene, const std::string& zone);
// Adds a mark for each node to the plan, and the effect `lost` (kNodePower or kNodeCable) unless it
// is null. Refuses the plan if a node is under another fault, or if known neighbours would be hit.
void markNodes(Plan& plan, const Scene& scene, const std::vector<topology::Node>& nodes,
               const char* lost);

// Plans a fault of whole nodes. It chooses spec.target.count nodes with pods that match
// spec.target, and targets all of the application's pods on them. `lost` is as for markNodes().
Plan planOfNodes(const Scene& scene, uint64_t seed, const char* lost);

// These return a refusal if this process may not change nodes, or has no power driver.
std::optional<Refusal> needsNodes(const run::Site& site);
std::optional<Refusal> needsPower(const run::Site& site);

// Returns a message that begins with `what` if neither readiness probes nor clients noticed the
// fault, so that only the driver's word supports it. Otherwise returns "".
std::string whyUnnoticed(const run::Run& run, const std::string& what);

std::string quoted(const std::string& text);

}  // namespace chaos::faults
