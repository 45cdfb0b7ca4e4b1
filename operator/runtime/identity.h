// Who this process is, from its pod's environment or else from the machine.
#pragma once

#include <string>

#include "kube/config.h"

namespace runtime {

// The pod's namespace, or the kubeconfig's.
std::string ownNamespace(const kube::ClusterConfig& cluster);
// The pod's name, or the host's.
std::string ownName();
// Unique even where two processes share a host name, and after a restart in the same pod.
std::string newIdentity();

}  // namespace runtime
