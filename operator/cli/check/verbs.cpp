#include "cli/check/verbs.h"

#include "cli/check/check_command.h"
#include "cli/common/declare.h"
#include "cli/common/options.h"

namespace cli {

void declareCheck(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<CheckFlags>(
        app, line, "check", "check the cluster's requirements and the operator's health",
        checkCommand);
    auto* pre =
        command->add_flag("--pre", flags->pre, "only what an installation or an upgrade needs");
    command
        ->add_option("name", flags->name, "a ScalableApp: check whether it is fit for production")
        ->excludes(pre);
    addOutput(*command, line.globals);
}

}  // namespace cli
