#include "cli/regions/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/regions/commands.h"
#include "cli/regions/drill.h"

namespace cli::regions {
namespace {

void addPeerNamespace(CLI::App& command, RegionFlags& flags) {
    command
        .add_option("--peer-namespace", flags.peerNamespace,
                    "of the other region; default: the same")
        ->type_name("NAMESPACE");
}

void addWaiting(CLI::App& command, RegionFlags& flags) {
    command.add_option("--timeout", flags.timeoutSeconds, "seconds to wait for the regions")
        ->check(CLI::Range(1, 86400).description(""))
        ->type_name("SECONDS")
        ->capture_default_str();
}

void addChange(CLI::App& command, RegionFlags& flags) {
    command.add_flag("--print", flags.print,
                     "change nothing, and print the lines for the manifest");
    addWaiting(command, flags);
}

}  // namespace

void addPeer(CLI::App& command, RegionFlags& flags) {
    command
        .add_option("--peer-context", flags.peerContext,
                    "the kubeconfig context of the other region")
        ->type_name("CONTEXT");
    addPeerNamespace(command, flags);
}

void declareRegionVerbs(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand(
        "region", "inspect two regions, and hand over or fail over between them");
    group->require_subcommand(1);
    auto declare = [&](const char* name, const char* about,
                       int (*run)(const Globals&, const RegionFlags&)) {
        auto [command, flags] = declareVerb<RegionFlags>(*group, line, name, about, run);
        addName(*command, flags->name);
        if (run != regionDrillCommand) {
            addOutput(*command, line.globals);
        }
        return std::pair{command, flags};
    };
    auto [secret, secretFlags] =
        declare("secret", "print the Secrets that the other region needs", regionSecretCommand);
    addPeerNamespace(*secret, *secretFlags);
    auto [status, statusFlags] = declare(
        "status", "show the state, term and lag of one region, or of both", regionStatusCommand);
    addPeer(*status, *statusFlags);
    auto [diff, diffFlags] =
        declare("diff", "show where the specs of both regions differ", regionDiffCommand);
    addPeer(*diff, *diffFlags);
    auto [switchover, switchoverFlags] =
        declare("switchover", "hand over to the other region without losing a write",
                regionSwitchoverCommand);
    switchover->add_option("--to", switchoverFlags->to, "the region that takes over")
        ->required()
        ->type_name("REGION");
    addPeer(*switchover, *switchoverFlags);
    addChange(*switchover, *switchoverFlags);
    auto [failover, failoverFlags] =
        declare("failover", "take over from a region that is lost", regionFailoverCommand);
    failover->add_flag("--accept-loss", failoverFlags->acceptLoss,
                       "go on without the writes that have not arrived");
    addChange(*failover, *failoverFlags);
    auto [rejoin, rejoinFlags] =
        declare("rejoin", "make this fenced region follow the other again", regionRejoinCommand);
    rejoin->add_flag("--accept-loss", rejoinFlags->acceptLoss,
                     "discard the rows that only this region has");
    addChange(*rejoin, *rejoinFlags);
    auto [drill, drillFlags] = declare(
        "drill", "hand over and back under a ledger, and print a report", regionDrillCommand);
    addPeer(*drill, *drillFlags);
    addWaiting(*drill, *drillFlags);
    addChoice(*drill, "-o,--output", drillFlags->format, {"text", "json", "yaml", "html", "junit"},
              "how to print")
        ->capture_default_str();
}

}  // namespace cli::regions
