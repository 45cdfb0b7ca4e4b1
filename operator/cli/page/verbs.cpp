#include "cli/page/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/page/open_command.h"

namespace cli {

void declareOpen(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<page::OpenFlags>(
        app, line, "open", "serve a live page of the application on this machine",
        page::openCommand);
    addName(*command, flags->name);
    command->add_option("--port", flags->port, "on 127.0.0.1; default: any free one")
        ->check(CLI::Range(0, 65535).description(""))
        ->type_name("PORT");
    addOutput(*command, line.globals);
}

}  // namespace cli
