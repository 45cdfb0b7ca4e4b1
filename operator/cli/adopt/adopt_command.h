// `kubectl scalableapp adopt deployment/NAME`: converts a running Deployment to a ScalableApp.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli {

struct AdoptFlags {
    std::string workload;  // for example "deployment/shop"
    std::string name;      // the ScalableApp's name; defaults to the Service's name
};

// Prints the manifest and the migration steps, and returns the exit code. It changes nothing.
int adoptCommand(const Globals& globals, const AdoptFlags& flags);

}  // namespace cli
