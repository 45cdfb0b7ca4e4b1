// `kubectl scalableapp adopt deployment/NAME`: a ScalableApp in place of a Deployment that runs.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli {

struct AdoptFlags {
    std::string workload;  // "deployment/shop"
    std::string name;      // of the ScalableApp; empty: that of the Service
};

// Prints the manifest, and beside it the steps; changes nothing. Answers the exit code.
int adoptCommand(const Globals& globals, const AdoptFlags& flags);

}  // namespace cli
