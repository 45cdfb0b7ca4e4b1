// The name and namespace of this process, from its pod's environment or, outside a pod, from the
// machine.
#pragma once

#include <string>

#include "kube/config.h"

namespace runtime {

// Returns the pod's namespace or, outside a pod, the kubeconfig's namespace.
std::string ownNamespace(const kube::ClusterConfig& cluster);
// Returns the pod's name or, outside a pod, the host name.
std::string ownName();
// Returns ownName() with a random suffix, which is unique even across restarts and shared host
// names.
std::string newIdentity();

}  // namespace runtime
