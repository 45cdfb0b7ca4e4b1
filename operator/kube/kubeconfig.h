// Loads a kubeconfig file, or merges a list of files as kubectl does.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kube/config.h"

namespace kube {

// Loads one file. An empty `context` selects the file's current-context.
base::Result<ClusterConfig> loadKubeconfigFile(const std::string& path, const std::string& context);

// Merges the files in a ':'-separated list, where earlier files win. At least one file must exist.
base::Result<ClusterConfig> loadKubeconfigList(const std::string& list, const std::string& context);

// The cluster and namespace that merged kubeconfig files select, if they select any.
struct KubeconfigChoice {
    std::optional<ClusterConfig> cluster;  // nullopt if no context or no cluster is selected
    std::string namespace_;                // the context's namespace, or empty
    std::string problem;                   // why there is no cluster, and what to do
};

// Merges the files that exist. Fails if the selected context is missing or invalid.
base::Result<KubeconfigChoice> chooseFromKubeconfigs(const std::vector<std::string>& paths,
                                                     const std::string& context);

// Like loadConfig, but with the precedence of kubectl and client-go: the in-cluster config is used
// only if no kubeconfig selects a cluster. In a pod, a context without a namespace gets the pod's
// namespace. `serviceAccount` is the directory of the mounted service account.
base::Result<ClusterConfig> loadConfigAsKubectl(
    const ConfigOptions& options,
    const std::string& serviceAccount = "/var/run/secrets/kubernetes.io/serviceaccount");

}  // namespace kube
