// Finds the cluster's DNS domain and address family in what the kubelet gives every pod.
#pragma once

#include <string>

#include "api/platform.h"

namespace reconcile {

// `resolvConf`: the text of /etc/resolv.conf. `apiServer`: the variable KUBERNETES_SERVICE_HOST, which
// is empty outside a pod. What they do not show keeps its default.
api::Platform detectPlatform(const std::string& resolvConf, const std::string& apiServer);

// The domain is written into the proxies' configurations.
bool isClusterDomain(const std::string& text);

}  // namespace reconcile
