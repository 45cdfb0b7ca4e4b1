// `kubectl scalableapp advise NAME`: measures for a while, and prints the advice.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli::advice {

struct AdviseFlags {
    std::string name;
    int seconds = 30;
};

int adviseCommand(const Globals& globals, const AdviseFlags& flags);

}  // namespace cli::advice
