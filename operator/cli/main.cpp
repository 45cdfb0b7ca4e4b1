// kubectl scalableapp: what an application is made of, how it does, and what a change would do to
// it.
#include <CLI/CLI.hpp>
#include <iostream>

#include "base/log.h"
#include "cli/common/command.h"
#include "cli/common/terminal.h"
#include "cli/program.h"

int main(int argc, char** argv) {
    cli::ShownText output(std::cout);
    cli::ShownText errors(std::cerr);
    cli::CommandLine line;
    line.arguments.assign(argv, argv + argc);
    CLI::App app;
    try {
        cli::declareProgram(app, line);
        if (const auto error = cli::parseArguments(app, line)) {
            return cli::complain(*error + " (see --help)");
        }
        base::startLogging({.format = base::LogFormat::Text, .level = base::LogLevel::Error});
        return line.action();
    } catch (const CLI::Success& wanted) {
        return app.exit(wanted);
    } catch (const std::exception& error) {
        return cli::complain(error.what(), cli::kFailed);
    }
}
