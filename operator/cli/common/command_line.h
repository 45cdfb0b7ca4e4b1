// What parsing the command line yields: the global flags, and the action of the verb that was typed.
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
    std::vector<std::string> arguments;  // as typed, for verbs that pass words on
    std::function<int()> action;         // set by the verb that was typed; answers the exit code
    // Commands whose arguments may be secret, with advice on their use. A usage error of such a
    // command or of its subcommands gives that advice, and repeats no argument.
    std::map<const CLI::App*, std::string> secretArguments;
};

}  // namespace cli
