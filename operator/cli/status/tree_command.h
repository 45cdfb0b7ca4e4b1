// `kubectl scalableapp tree NAME`: lists every object of the application under its owner.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli {

struct TreeFlags {
    std::string name;
};

int treeCommand(const Globals& globals, const TreeFlags& flags);

}  // namespace cli
