#include "cli/status/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/status/status_command.h"
#include "cli/status/tree_command.h"

namespace cli {

void declareStatus(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<StatusFlags>(
        app, line, "status", "show the application's health, and the root cause of a problem",
        statusCommand);
    addName(*command, flags->name);
    command->add_flag("-w,--watch", flags->watch, "keep it up to date until Ctrl-C");
    addOutput(*command, line.globals);
}

void declareTree(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<TreeFlags>(
        app, line, "tree", "list all objects of the application, by owner", treeCommand);
    addName(*command, flags->name);
    addOutput(*command, line.globals);
}

}  // namespace cli
