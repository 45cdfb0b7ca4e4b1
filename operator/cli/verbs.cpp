#include "cli/verbs.h"

#include <CLI/CLI.hpp>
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
    auto* command = app.add_subcommand("completion", "a script that completes commands");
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
    auto* command = app.add_subcommand("version", "the version of this program");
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

}  // namespace

// In the order in which --help lists them.
void declareVerbs(CLI::App& app, CommandLine& line) {
    declareStatus(app, line);
    declareOpen(app, line);
    declareAdvise(app, line);
    declareTree(app, line);
    declarePlan(app, line);
    declareAdopt(app, line);
    declarePause(app, line);
    declareReleases(app, line);
    declareZone(app, line);
    declarePurge(app, line);
    declareSwitchover(app, line);
    declareRun(app, line);
    declareLogs(app, line);
    declareClients(app, line);
    declareForward(app, line);
    declareQueue(app, line);
    declareBackup(app, line);
    declareShards(app, line);
    declareRotate(app, line);
    regions::declareRegionVerbs(app, line);
    declareRestore(app, line);
    declareCopy(app, line);
    declareImport(app, line);
    declareExport(app, line);
    declareCheck(app, line);
    declareChaos(app, line);
    declareCompletion(app, line);
    declareVersion(app, line);
}

}  // namespace cli
