// kubectl scalableapp: what an application is made of, how it does, and what a change would do to
// it.
#include <CLI/CLI.hpp>
#include <iostream>
#include <string>
#include <vector>

#include "api/fields.h"
#include "base/log.h"
#include "base/text.h"
#include "base/version.h"
#include "cli/common/command.h"
#include "cli/common/terminal.h"
#include "cli/everyday/secret_command.h"
#include "cli/examples.h"
#include "cli/verbs.h"

namespace {

constexpr const char* kAbout =
    "Inspects and operates ScalableApps: their health, its causes, and the effect of a change.";

void addGlobals(CLI::App& app, cli::Globals& globals) {
    app.add_option("-n,--namespace", globals.namespace_,
                   "namespace; default: the kubeconfig context's")
        ->type_name("NAME");
    app.add_option("--context", globals.context, "kubeconfig context")->type_name("NAME");
    app.add_option("--kubeconfig", globals.kubeconfig, "kubeconfig file")->type_name("FILE");
}

void declare(CLI::App& app, cli::CommandLine& line) {
    app.set_version_flag("--version", std::string(cli::kProgram) + " " + base::version());
    app.require_subcommand(1);
    app.fallthrough();
    addGlobals(app, line.globals);

    cli::declareVerbs(app, line);
    cli::teachByExample(app);
}

// "A subcommand is required" says nothing to people who gave one.
std::string explained(const CLI::App& app, const CLI::ParseError& error) {
    const auto* at = &app;
    while (!at->get_subcommands().empty()) {
        at = at->get_subcommands().front();
    }
    std::vector<std::string> verbs;
    for (const auto* verb : at->get_subcommands([](const CLI::App*) { return true; })) {
        verbs.push_back(verb->get_name());
    }
    for (const auto& word : app.remaining(true)) {
        if (!verbs.empty() && !word.starts_with("-")) {
            auto meant = api::didYouMean(word, verbs);
            return "there is no verb \"" + base::oneLine(word) + "\"" +
                   (meant.empty() ? "" : ": did you mean \"" + meant + "\"?");
        }
    }
    // The parser's own error would repeat the value.
    if (app.got_subcommand("secret") && app.remaining_size(true) > 0) {
        return cli::kValueAsArgument;
    }
    return error.what();
}

}  // namespace

int main(int argc, char** argv) {
    cli::ShownText output(std::cout);
    cli::ShownText errors(std::cerr);
    cli::CommandLine line;
    line.arguments.assign(argv, argv + argc);
    CLI::App app(kAbout, "kubectl scalableapp");
    try {
        declare(app, line);
        app.parse(argc, argv);
    } catch (const CLI::Success& wanted) {
        return app.exit(wanted);
    } catch (const CLI::ParseError& error) {
        return cli::complain(explained(app, error) + " (see --help)");
    }
    base::startLogging({.format = base::LogFormat::Text, .level = base::LogLevel::Error});
    try {
        return line.action();
    } catch (const std::exception& error) {
        return cli::complain(error.what(), cli::kFailed);
    }
}
