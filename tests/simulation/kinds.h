// The kinds of the simulated cluster. A parent specifies children, which one controller creates.
#pragma once

#include <string>

#include "kube/resource.h"

namespace simulation {

inline const kube::ResourceType kParents{"sim.dev", "v1", "parents", "Parent", true};
inline const kube::ResourceType kChildren{"sim.dev", "v1", "children", "Child", true};
inline const kube::ResourceType kLeases{"coordination.k8s.io", "v1", "leases", "Lease", true};
inline const std::string kNamespace = "ns";

}  // namespace simulation
