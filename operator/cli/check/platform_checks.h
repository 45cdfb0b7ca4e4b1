// The checks of `check --pre` for features that differ between platforms (docs/platforms.md).
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "cli/check/checks.h"

namespace cli {

Check storageCheck(const std::vector<base::Json>& storageClasses);

struct ClusterProperties {
    bool isOpenShift = false;
    std::string firstFamily = {};  // the first IP family of the Service `kubernetes`
    // The NetworkPolicies in the user's and the operator's namespaces.
    std::vector<base::Json> policies = {};
    std::vector<base::Json> systemPods = {};
    std::vector<base::Json> nodes = {};
};

// Returns a warning for each cluster property that requires an action by the user.
std::vector<Check> propertyChecks(const ClusterProperties& cluster);

// Returns a warning for each known Ingress or Gateway controller that needs a setting.
std::vector<Check> controllerChecks(const std::vector<base::Json>& classes);

// Returns a warning for each service mesh and policy engine, recognized by its admission webhook.
std::vector<Check> webhookChecks(const std::vector<base::Json>& configurations);

}  // namespace cli
