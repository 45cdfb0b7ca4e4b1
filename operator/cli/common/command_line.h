// The parsed command line: the global flags, and the action of the selected command.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "cli/common/command.h"

namespace CLI {
class App;
}

namespace cli {

struct CommandLine {
    Globals globals;
    std::vector<std::string> arguments;  // the raw arguments, for commands that pass them on
    std::function<int()> action;         // runs the selected command and returns its exit code
    // Usage advice for each command whose arguments may be secret. A usage error of such a command
    // or its subcommands prints that advice, and never prints an argument.
    std::map<const CLI::App*, std::string> secretArguments;
};

}  // namespace cli
