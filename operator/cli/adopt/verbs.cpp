#include "cli/adopt/verbs.h"

#include "cli/adopt/adopt_command.h"
#include "cli/common/declare.h"
#include "cli/common/options.h"

namespace cli {

void declareAdopt(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<AdoptFlags>(
        app, line, "adopt",
        "convert a running Deployment to a ScalableApp, with the steps to migrate", adoptCommand);
    command->add_option("workload", flags->workload, "the Deployment")
        ->required()
        ->type_name("deployment/NAME");
    command->add_option("--name", flags->name, "of the ScalableApp; default: its Service's")
        ->type_name("NAME");
    addOutput(*command, line.globals);
}

}  // namespace cli
