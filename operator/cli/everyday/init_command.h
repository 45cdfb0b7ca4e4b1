// `kubectl scalableapp init`: prints a first manifest. It needs no cluster.
#pragma once

#include <string>
#include <vector>

#include "cli/common/command.h"

namespace cli {

struct InitFlags {
    std::string name;
    std::string image;
    std::vector<std::string> with = {};
    std::string secret = {};
};

// Returns the manifest as YAML. Fails if the name or the image is not valid.
base::Result<std::string> firstManifest(const InitFlags& flags);

int initCommand(const Globals& globals, const InitFlags& flags);

}  // namespace cli
