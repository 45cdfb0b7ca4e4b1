// Marks a node that is under a fault with a cordon, a taint and an annotation. The annotation
// records the run, its deadline and the node's previous state. One patch sets all three, and one
// removes them. Each patch carries the node's resourceVersion, so it never overwrites concurrent
// changes. A node that was cordoned before the fault stays cordoned, and other taints are kept.
#pragma once

#include <optional>
#include <string>

#include "base/json.h"
#include "chaos/topology/topology.h"

namespace chaos::effects {

inline constexpr const char* kMarkLabel = "scalableapp.dev/chaos-fault";
inline constexpr const char* kTaint = "scalableapp.dev/chaos";

struct Mark {
    std::string run;  // the "namespace/name" of the run that marked the node
    std::string uid;
    base::WallTime deadline;
    bool cordoned = false;  // the node was unschedulable before the fault
    bool power = false;     // the fault also powers the node off
    bool cable = false;     // the fault also disconnects the node's network
    bool operator==(const Mark&) const = default;
};

std::string write(const Mark& mark);
// Parses the annotation that a fault has set on the node. Returns nullopt if there is none, or if
// it is unreadable, in which case an administrator has to clean up the node.
std::optional<Mark> markOf(const topology::Node& node);

base::Json markPatch(const topology::Node& node, const Mark& mark);
base::Json unmarkPatch(const topology::Node& node, const Mark& mark);

}  // namespace chaos::effects
