#include "cli/plan/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/plan/plan_command.h"

namespace cli {

void declarePlan(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<PlanFlags>(
        app, line, "plan", "print the objects that a ScalableApp becomes, or what would change",
        planCommand);
    command->add_option("-f,--filename", flags->files, "YAML or JSON file; - reads standard input")
        ->required()
        ->type_name("FILE")
        ->take_all();
    command->add_flag("--diff", flags->diff,
                      "compare with the cluster: what changes, what restarts");
    command->add_flag("--show-values", flags->showValues,
                      "with --diff, print the values that `env` hides");
    addOutput(*command, line.globals);
}

}  // namespace cli
