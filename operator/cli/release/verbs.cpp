#include "cli/release/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/common/tier_lists.h"
#include "cli/release/canary_command.h"
#include "cli/release/history_commands.h"
#include "cli/release/maintenance_command.h"
#include "cli/release/pause_command.h"
#include "cli/release/restart_command.h"

namespace cli {
namespace {

void declareReleaseGroup(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand("release", "list releases, roll back, or control the canary");
    group->require_subcommand(1);
    auto [list, listFlags] = declareVerb<HistoryFlags>(
        *group, line, "list", "list the last releases, and what each changed", releaseListCommand);
    addName(*list, listFlags->name);
    addOutput(*list, line.globals);
    auto [back, flags] = declareVerb<HistoryFlags>(
        *group, line, "rollback", "revert to the previous release", releaseRollbackCommand);
    addName(*back, flags->name);
    back->add_option("--to", flags->to, "a number of `release list`")
        ->check(CLI::Range(int64_t{1}, INT64_MAX).description(""))
        ->type_name("NUMBER");
    back->add_flag("--dry-run", flags->dryRun, "only say what would change");
    back->add_flag("--force", flags->force,
                   "even after a breaking migration, or without a data tier");
    addSeconds(*back, "--timeout", flags->timeoutSeconds, "seconds to wait for the release");
    addOutput(*back, line.globals);
    declareCanaryVerbs(*group, line);
}

}  // namespace

void declareMaintenance(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand("maintenance", "serve a 503 page, and stop workers and jobs");
    group->require_subcommand(1);
    const auto declare = [&](const char* name, const char* about,
                             int (*run)(const Globals&, const MaintenanceFlags&)) {
        auto verb = declareVerb<MaintenanceFlags>(*group, line, name, about, run);
        addName(*verb.first, verb.second->name);
        addSeconds(*verb.first, "--timeout", verb.second->timeoutSeconds, "seconds to wait for it");
        addOutput(*verb.first, line.globals);
        return verb;
    };
    auto [on, flags] =
        declare("on", "begin maintenance, and wait for running work", maintenanceOnCommand);
    on->add_option("--page", flags->pageFile, "an HTML file to show")->type_name("FILE");
    declare("off", "end maintenance, and wait until visitors are served", maintenanceOffCommand);
}

void declarePause(CLI::App& app, CommandLine& line) {
    auto [pause, pauseFlags] = declareVerb<PauseFlags>(
        app, line, "pause", "stop the operator from changing the application", pauseCommand);
    addName(*pause, pauseFlags->name);
    addOutput(*pause, line.globals);
    auto [resume, resumeFlags] = declareVerb<PauseFlags>(
        app, line, "resume", "let the operator manage the application again", resumeCommand);
    addName(*resume, resumeFlags->name);
    addOutput(*resume, line.globals);
}

void declareReleases(CLI::App& app, CommandLine& line) {
    auto [restart, restartFlags] = declareVerb<RestartFlags>(
        app, line, "restart", "replace the application's pods in a rolling restart",
        restartCommand);
    restart->add_option("name", restartFlags->name, "the ScalableApp; optional with --pending")
        ->type_name("NAME");
    addChoice(*restart, "--tier", restartFlags->tier, restartableTiers(),
              "restart only this tier; servers also get pending changes of their pod template");
    auto* pending =
        restart
            ->add_flag("--pending", restartFlags->pending,
                       "restart what an operator upgrade has deferred, one application at a time")
            ->excludes("--tier");
    restart
        ->add_flag("-A,--all-namespaces", restartFlags->allNamespaces,
                   "with --pending: in every namespace")
        ->needs(pending);
    restart
        ->add_flag("--dry-run", restartFlags->dryRun,
                   "with --pending: only list what would be restarted")
        ->needs(pending);
    addSeconds(*restart, "--timeout", restartFlags->timeoutSeconds,
               "with --pending: how long to wait for each tier")
        ->needs(pending);
    addOutput(*restart, line.globals);
    declareReleaseGroup(app, line);
}

}  // namespace cli
