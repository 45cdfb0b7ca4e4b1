// Reads one entry of a kubeconfig's `clusters` or `users` into a ClusterConfig.
#pragma once

#include <string>

#include "base/json.h"
#include "kube/kubeconfig.h"

namespace kube {

struct KubeconfigOrigin {
    std::string source;     // names the file in messages, such as "kubeconfig /x"
    std::string directory;  // the base directory of relative file names
};

// Returns null when the field is missing, or when the node is not a map.
const base::Json& fieldAt(const base::Json& node, const char* field);

// Returns the field as text, or an empty string if it is missing or is not a scalar.
std::string scalarAt(const base::Json& node, const char* field);

std::string inQuotes(const std::string& name);

// These read one entry into `out`. An error names the file, the entry and its first invalid field.
base::Status readClusterEntry(const std::string& name, const base::Json& node,
                              const KubeconfigOrigin& origin, ClusterConfig& out);
base::Status readUserEntry(const std::string& name, const base::Json& node,
                           const KubeconfigOrigin& origin, ClusterConfig& out);

}  // namespace kube
