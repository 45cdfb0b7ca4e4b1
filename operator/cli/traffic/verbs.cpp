#include "cli/traffic/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/traffic/purge_command.h"
#include "cli/traffic/zone_command.h"

namespace cli {

void declareZone(CLI::App& app, CommandLine& line) {
    auto* zone = app.add_subcommand("zone", "take a zone out of service, or bring it back");
    zone->require_subcommand(1);
    auto declare = [&](const char* name, const char* about,
                       int (*run)(const Globals&, const ZoneFlags&)) {
        auto [command, flags] = declareVerb<ZoneFlags>(*zone, line, name, about, run);
        addName(*command, flags->name);
        command->add_option("zone", flags->zone, "the zone")->required()->type_name("ZONE");
        addOutput(*command, line.globals);
    };
    declare("drain", "move its pods and its traffic to the other zones", drainCommand);
    declare("undrain", "give it the weight that it had", undrainCommand);
}

void declarePurge(CLI::App& app, CommandLine& line) {
    auto [command, flags] =
        declareVerb<PurgeFlags>(app, line, "purge", "purge the cache of every edge", purgeCommand);
    addName(*command, flags->name);
    command->add_option("--timeout", flags->timeoutSeconds, "seconds to wait for all edges")
        ->check(CLI::Range(1, 3600))
        ->type_name("SECONDS")
        ->capture_default_str();
    addOutput(*command, line.globals);
}

}  // namespace cli
