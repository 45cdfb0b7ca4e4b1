// `kubectl scalableapp advise NAME`: measures the load for a while, and prints scaling advice.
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
