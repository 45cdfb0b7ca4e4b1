#include "cli/release/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/common/tier_lists.h"
#include "cli/release/pause_command.h"
#include "cli/release/restart_command.h"
#include "cli/release/rollback_command.h"

namespace cli {

void declarePause(CLI::App& app, CommandLine& line) {
    auto [pause, pauseFlags] = declareVerb<PauseFlags>(
        app, line, "pause", "the operator observes the application and changes nothing",
        pauseCommand);
    addName(*pause, pauseFlags->name);
    addOutput(*pause, line.globals);
    auto [resume, resumeFlags] = declareVerb<PauseFlags>(
        app, line, "resume", "the operator manages it again", resumeCommand);
    addName(*resume, resumeFlags->name);
    addOutput(*resume, line.globals);
}

void declareReleases(CLI::App& app, CommandLine& line) {
    auto [restart, restartFlags] = declareVerb<RestartFlags>(
        app, line, "restart", "a rolling restart of the application's pods", restartCommand);
    addName(*restart, restartFlags->name);
    addChoice(*restart, "--tier", restartFlags->tier, restartableTiers(),
              "restart only this tier; servers also get pending changes of their pod template");
    addOutput(*restart, line.globals);
    auto [rollback, rollbackFlags] = declareVerb<RollbackFlags>(
        app, line, "rollback", "an earlier release of the web tier runs again", rollbackCommand);
    addName(*rollback, rollbackFlags->name);
    rollback->add_option("--to", rollbackFlags->revision, "its revision; default: the one before")
        ->check(CLI::Range(int64_t{1}, INT64_MAX).description(""))
        ->type_name("REVISION");
    addOutput(*rollback, line.globals);
}

}  // namespace cli
