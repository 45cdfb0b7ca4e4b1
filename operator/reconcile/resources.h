// The resource types that the operator handles: its own resource and the children that it creates
// or reads. To add a kind of child, add a line in resources.cpp and an RBAC rule in the Helm chart.
#pragma once

#include <string>
#include <vector>

#include "base/json_fwd.h"
#include "kube/resource.h"

namespace reconcile {

inline const kube::ResourceType kSecrets{"", "v1", "secrets", "Secret", true};

const kube::ResourceType& scalableApps();
const kube::ResourceType& chaosRuns();

// Returns the types that carry api::kAppLabel and that plans read, including pods and ReplicaSets.
const std::vector<kube::ResourceType>& childTypes();

// Returns the child types that a cluster may lack, which are those of the Gateway API.
const std::vector<kube::ResourceType>& optionalTypes();

// Looks up a child type. Returns null if the operator does not know the kind.
const kube::ResourceType* childType(const std::string& apiVersion, const std::string& kind);

// Returns the label selector for watching children of this type. `ofApps` is the base selector,
// which matches the children of applications.
std::string childSelector(const kube::ResourceType& type, const std::string& ofApps);

}  // namespace reconcile
