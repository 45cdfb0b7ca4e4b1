// `kubectl scalableapp open NAME`: serves a web page with the application's status until Ctrl-C.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli::page {

struct OpenFlags {
    std::string name;
    int port = 0;
};

int openCommand(const Globals& globals, const OpenFlags& flags);

}  // namespace cli::page
