#include "cli/verbs.h"

#include <CLI/CLI.hpp>
#include <initializer_list>
#include <iostream>
#include <memory>
#include <string>

#include "base/json.h"
#include "base/version.h"
#include "cli/adopt/verbs.h"
#include "cli/advice/verbs.h"
#include "cli/chaos/verbs.h"
#include "cli/check/verbs.h"
#include "cli/common/options.h"
#include "cli/completion.h"
#include "cli/copy/verbs.h"
#include "cli/database/verbs.h"
#include "cli/everyday/verbs.h"
#include "cli/export/verbs.h"
#include "cli/page/verbs.h"
#include "cli/plan/verbs.h"
#include "cli/pods/verbs.h"
#include "cli/queue/verbs.h"
#include "cli/regions/verbs.h"
#include "cli/release/verbs.h"
#include "cli/servers/verbs.h"
#include "cli/status/verbs.h"
#include "cli/traffic/verbs.h"

namespace cli {
namespace {

void declareCompletion(CLI::App& app, CommandLine& line) {
    auto shell = std::make_shared<std::string>();
    auto* command = app.add_subcommand("completion", "print a script that completes commands");
    command
        ->add_option(
            "shell", *shell,
            "bash, zsh or fish, for kubectl-scalableapp; kubectl: the program that kubectl "
            "asks after `kubectl scalableapp`")
        ->required()
        ->check(CLI::IsMember({"bash", "zsh", "fish", "kubectl"}).description(""))
        ->type_name("bash|zsh|fish|kubectl");
    addOutput(*command, line.globals);
    command->callback([&app, &line, shell] {
        line.action = [&app, &line, shell] {
            auto script = completionScript(app, *shell);
            const auto& output = line.globals.output;
            std::cout << (output == "text"
                              ? script
                              : render({{"shell", *shell}, {"script", script}}, output));
            return kOk;
        };
    });
}

void declareVersion(CLI::App& app, CommandLine& line) {
    auto* command = app.add_subcommand("version", "print the version of this program");
    addOutput(*command, line.globals);
    command->callback([&line] {
        line.action = [&line] {
            const auto& output = line.globals.output;
            std::cout << (output == "text"
                              ? std::string(kProgram) + " " + base::version() + "\n"
                              : render({{"name", kProgram}, {"version", base::version()}}, output));
            return kOk;
        };
    });
}

using VerbDeclaration = void (*)(CLI::App&, CommandLine&);

// --help lists the verbs of these declarations under `heading`.
void declareUnderHeading(CLI::App& app, CommandLine& line, const std::string& heading,
                         std::initializer_list<VerbDeclaration> declarations) {
    const size_t earlier = app.get_subcommands({}).size();
    for (const auto declaration : declarations) {
        declaration(app, line);
    }
    const auto verbs = app.get_subcommands({});
    for (size_t i = earlier; i < verbs.size(); ++i) {
        verbs[i]->group(heading);
    }
}

}  // namespace

// In the order in which --help lists them.
void declareVerbs(CLI::App& app, CommandLine& line) {
    declareUnderHeading(app, line, "Everyday commands",
                        {declareInit, declareDeploy, declareStatus, declareLogs, declareEnv,
                         declareSecret, declareRun, declarePsql, declareReleases});
    declareUnderHeading(app, line, "Checking and inspecting",
                        {declareCheck, declarePlan, declareOpen, declareAdvise, declareTree});
    declareUnderHeading(
        app, line, "Managing applications",
        {declareAdopt, declareCopy, declareMaintenance, declarePause, declareRotate});
    declareUnderHeading(app, line, "Databases, caches and queues",
                        {declareBackup, declareRestore, declareSwitchover, declareShards,
                         declareImport, declareRedisCli, declareQueue, declareForward});
    declareUnderHeading(app, line, "Traffic, zones and regions",
                        {declareZone, regions::declareRegionVerbs, declarePurge, declareExport});
    declareUnderHeading(app, line, "Resilience testing", {declareChaos});
    declareUnderHeading(app, line, "Other commands", {declareCompletion, declareVersion});
}

}  // namespace cli
