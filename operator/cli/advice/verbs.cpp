#include "cli/advice/verbs.h"

#include "cli/advice/advise_command.h"
#include "cli/common/declare.h"
#include "cli/common/options.h"

namespace cli {

void declareAdvise(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<advice::AdviseFlags>(
        app, line, "advise", "measure the load, and name the next bottleneck and its remedy",
        advice::adviseCommand);
    addName(*command, flags->name);
    command->add_option("--seconds", flags->seconds, "how long to measure")
        ->check(CLI::Range(5, 600))
        ->type_name("SECONDS")
        ->capture_default_str();
    addOutput(*command, line.globals);
}

}  // namespace cli
