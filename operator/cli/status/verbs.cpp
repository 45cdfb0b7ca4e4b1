#include "cli/status/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/status/status_command.h"
#include "cli/status/tree_command.h"

namespace cli {

void declareStatus(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<StatusFlags>(
        app, line, "status", "a one-screen summary of the application's health and its causes",
        statusCommand);
    addName(*command, flags->name);
    command->add_flag("-w,--watch", flags->watch, "keep it up to date until Ctrl-C");
    addOutput(*command, line.globals);
}

void declareTree(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<TreeFlags>(
        app, line, "tree", "all objects of the application, by owner", treeCommand);
    addName(*command, flags->name);
    addOutput(*command, line.globals);
}

}  // namespace cli
