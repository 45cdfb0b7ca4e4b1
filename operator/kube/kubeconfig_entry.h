// Reads one entry of a kubeconfig's `clusters` or `users` into a ClusterConfig.
#pragma once

#include <string>

#include "kube/kubeconfig.h"

namespace YAML {
class Node;
}

namespace kube {

struct KubeconfigOrigin {
    std::string source;     // for messages: "kubeconfig /x"
    std::string directory;  // for relative file names
};

// Empty when the field is missing or is not a scalar.
std::string scalarAt(const YAML::Node& node, const char* field);

std::string inQuotes(const std::string& name);

// The error names the file, the entry and its first invalid field.
base::Status readClusterEntry(const std::string& name, const YAML::Node& node,
                              const KubeconfigOrigin& origin, ClusterConfig& out);
base::Status readUserEntry(const std::string& name, const YAML::Node& node,
                           const KubeconfigOrigin& origin, ClusterConfig& out);

}  // namespace kube
