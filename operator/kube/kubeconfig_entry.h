// Reads one entry of a kubeconfig's `clusters` or `users` into a ClusterConfig.
#pragma once

#include <yaml-cpp/yaml.h>

#include <string>

#include "kube/kubeconfig.h"

namespace kube {

struct KubeconfigEntry {
    YAML::Node node;
    std::string source;     // for messages: "kubeconfig /x"
    std::string directory;  // for relative file names
};

// Empty when the field is missing or is not a scalar.
std::string scalarAt(const YAML::Node& node, const char* field);

std::string inQuotes(const std::string& name);

// The error names the file, the entry and its first invalid field.
base::Status readClusterEntry(const std::string& name, const KubeconfigEntry& entry,
                              ClusterConfig& out);
base::Status readUserEntry(const std::string& name, const KubeconfigEntry& entry,
                           ClusterConfig& out);

}  // namespace kube
