// `kubectl scalableapp adopt deployment/NAME`: converts a running Deployment to a ScalableApp.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli {

struct AdoptFlags {
    std::string workload;  // for example "deployment/shop"
    std::string name;      // the ScalableApp's name; defaults to the Service's name
};

// Prints a ScalableApp manifest and the steps to switch to it, and returns the exit code. It
// changes nothing in the cluster.
int adoptCommand(const Globals& globals, const AdoptFlags& flags);

}  // namespace cli
