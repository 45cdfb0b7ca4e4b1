// Detects the cluster's DNS domain and IP family from the settings that the kubelet gives every
// pod.
#pragma once

#include <string>

#include "api/platform.h"

namespace reconcile {

// `resolvConf` is the text of /etc/resolv.conf. `apiServer` is KUBERNETES_SERVICE_HOST, which is
// empty outside a pod. Values that cannot be detected keep their defaults.
api::Platform detectPlatform(const std::string& resolvConf, const std::string& apiServer);

// Returns whether `text` is a valid cluster domain, and so safe to write into proxy configurations.
bool isClusterDomain(const std::string& text);

}  // namespace reconcile
