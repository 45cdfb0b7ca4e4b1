// What `check --pre` says about the parts in which clusters differ (docs/platforms.md): pure
// functions from lists of the API server to one line each.
//
//   checks.push_back(cli::storageCheck(storageClasses));
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"
#include "cli/check/checks.h"

namespace cli {

Check storageCheck(const std::vector<base::Json>& storageClasses);

struct ClusterProperties {
    bool isOpenShift = false;
    std::string firstFamily = {};           // of the Service `kubernetes`
    std::vector<base::Json> policies = {};  // of the user's and the operator's namespace
    std::vector<base::Json> systemPods = {};
    std::vector<base::Json> nodes = {};
};

// One for each property that needs a step by the user.
std::vector<Check> propertyChecks(const ClusterProperties& cluster);

// One for each IngressClass or GatewayClass whose controller needs a setting.
std::vector<Check> controllerChecks(const std::vector<base::Json>& classes);

// One for each service mesh and policy engine, recognized by the names of admission webhooks.
std::vector<Check> webhookChecks(const std::vector<base::Json>& configurations);

}  // namespace cli
