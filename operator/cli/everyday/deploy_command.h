// `kubectl scalableapp deploy`: shows the changes of a manifest, applies it, and follows the rollout.
#pragma once

#include <string>

#include "cli/common/command.h"
#include "cli/everyday/rollout.h"

namespace cli {

struct DeployFlags {
    std::string name;  // the application to watch, if another tool applies its manifest
    std::string file;
    std::string image;
    int timeoutSeconds = kDefaultRolloutSeconds;
    bool showValues = false;
};

int deployCommand(const Globals& globals, const DeployFlags& flags);

}  // namespace cli
