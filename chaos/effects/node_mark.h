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
    std::string run;  // namespace/name
    std::string uid;  // the run's UID
    base::WallTime deadline;
    bool cordoned = false;  // the node was unschedulable before the fault
    bool power = false;     // the fault also powers the node off
    bool cable = false;     // the fault also disconnects the node's network
    bool operator==(const Mark&) const = default;
};

std::string write(const Mark& mark);
// Returns the node's mark, or nullopt if it has none. An unreadable mark also gives nullopt, and
// needs manual attention.
std::optional<Mark> markOf(const topology::Node& node);

base::Json markPatch(const topology::Node& node, const Mark& mark);
base::Json unmarkPatch(const topology::Node& node, const Mark& mark);

}  // namespace chaos::effects
