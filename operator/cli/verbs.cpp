#include "cli/verbs.h"

#include <CLI/CLI.hpp>
#include <iostream>
#include <memory>
#include <string>

#include "base/json.h"
#include "base/version.h"
#include "cli/adopt_command.h"
#include "cli/advice/advise_command.h"
#include "cli/chaos_verbs.h"
#include "cli/check_command.h"
#include "cli/completion.h"
#include "cli/declare.h"
#include "cli/export_command.h"
#include "cli/import_command.h"
#include "cli/output_option.h"
#include "cli/page/open_command.h"
#include "cli/pause_command.h"
#include "cli/plan_command.h"
#include "cli/purge_command.h"
#include "cli/regions/verbs.h"
#include "cli/remote/remote_verbs.h"
#include "cli/restart_command.h"
#include "cli/restore_command.h"
#include "cli/rollback_command.h"
#include "cli/status_command.h"
#include "cli/switchover_command.h"
#include "cli/tree_command.h"
#include "cli/zone_command.h"

namespace cli {
namespace {

void declareStatus(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<StatusFlags>(
        app, line, "status", "a one-screen summary of the application's health and its causes",
        statusCommand);
    addName(*command, flags->name);
    command->add_flag("-w,--watch", flags->watch, "keep it up to date until Ctrl-C");
    addOutput(*command, line.globals);
}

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

void declareTree(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<TreeFlags>(
        app, line, "tree", "all objects of the application, by owner", treeCommand);
    addName(*command, flags->name);
    addOutput(*command, line.globals);
}

void declarePlan(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<PlanFlags>(
        app, line, "plan", "the objects that a ScalableApp becomes", planCommand);
    command->add_option("-f,--filename", flags->files, "YAML or JSON file; - reads standard input")
        ->required()
        ->type_name("FILE")
        ->take_all();
    command->add_flag("--diff", flags->diff,
                      "compare with the cluster: what changes, what restarts");
    addOutput(*command, line.globals);
}

void declareAdopt(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<AdoptFlags>(
        app, line, "adopt",
        "convert a running Deployment to a ScalableApp, with the steps to migrate", adoptCommand);
    command->add_option("workload", flags->workload, "the Deployment")
        ->required()
        ->type_name("deployment/NAME");
    command->add_option("--name", flags->name, "of the ScalableApp; default: its Service's")
        ->type_name("NAME");
    addOutput(*command, line.globals);
}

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
    addChoice(*restart, "--tier", restartFlags->tier,
              {"web", "workers", "database", "sharding", "pooler", "cache", "queue"},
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

void declareZone(CLI::App& app, CommandLine& line) {
    auto* zone = app.add_subcommand("zone", "takes a zone out of service, or brings it back");
    zone->require_subcommand(1);
    auto declare = [&](const char* name, const char* about,
                       int (*run)(const Globals&, const ZoneFlags&)) {
        auto [command, flags] = declareVerb<ZoneFlags>(*zone, line, name, about, run);
        addName(*command, flags->name);
        command->add_option("zone", flags->zone, "the zone")->required()->type_name("ZONE");
        addOutput(*command, line.globals);
    };
    declare("drain", "moves its pods and its traffic to the other zones", drainCommand);
    declare("undrain", "gives it the weight that it had", undrainCommand);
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

void declareSwitchover(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<SwitchoverFlags>(
        app, line, "switchover", "another member of the database takes the writes",
        switchoverCommand);
    addName(*command, flags->name);
    command
        ->add_option("--to", flags->to,
                     "the standby that takes them; default: the one that can at once")
        ->type_name("POD");
    command->add_option("--cluster", flags->cluster, "in this cluster of a sharded database")
        ->type_name("NUMBER");
    command->add_option("--timeout", flags->timeoutSeconds, "seconds to wait for it")
        ->check(CLI::Range(1, 3600))
        ->type_name("SECONDS")
        ->capture_default_str();
    addOutput(*command, line.globals);
}

void declareRestore(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<RestoreFlags>(
        app, line, "restore", "the manifest of a new application with the data of a backup",
        restoreCommand);
    addName(*command, flags->name);
    command->add_option("--time", flags->time, "the moment to restore; default: the latest")
        ->type_name("RFC3339");
    command->add_option("--name", flags->newName, "of the new ScalableApp; default: NAME-restored")
        ->type_name("NEW");
    command->add_option("-f,--filename", flags->file, "its manifest, if the application is gone")
        ->type_name("FILE");
    addOutput(*command, line.globals);
}

void declareImport(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand("import", "ends the import of a database");
    group->require_subcommand(1);
    auto declare = [&](const char* name, const char* about,
                       int (*run)(const Globals&, const ImportFlags&), const char* aboutLoss) {
        auto [command, flags] = declareVerb<ImportFlags>(*group, line, name, about, run);
        addName(*command, flags->name);
        command->add_option("--timeout", flags->timeoutSeconds, "seconds to wait for it")
            ->check(CLI::Range(1, 3600))
            ->type_name("SECONDS")
            ->capture_default_str();
        command->add_flag("--accept-loss", flags->acceptLoss, aboutLoss);
        addOutput(*command, line.globals);
    };
    declare("cutover", "closes the source, and moves the application to the copy", cutoverCommand,
            "if the source is lost, use the copy without the writes that it lacks");
    declare("cancel", "deletes the copy, and cleans up the source", cancelImportCommand,
            "even if the source is lost, and the copy may be the only one");
}

void declareExport(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand("export", "configuration for others to apply; sends nothing");
    group->require_subcommand(1);
    auto declare = [&](const char* name, const char* about,
                       int (*run)(const Globals&, const ExportFlags&)) {
        auto [command, flags] = declareVerb<ExportFlags>(*group, line, name, about, run);
        command->add_option("name", flags->name, "the ScalableApp")->type_name("NAME");
        command->add_option("-f,--filename", flags->file, "YAML or JSON file in place of a cluster")
            ->type_name("FILE");
        command->add_option("--host", flags->host, "the public host name")->type_name("HOST");
        command->add_option("--origin", flags->origin, "where the application is found behind it")
            ->type_name("HOST");
        addOutput(*command, line.globals);
        return std::pair{command, flags};
    };
    auto [cdn, cdnFlags] =
        declare("cdn", "what a commercial CDN needs to be an edge of it", exportCdnCommand);
    cdn->add_option("--provider", cdnFlags->provider, "one of cdn.providers")->type_name("NAME");
    cdn->add_flag("--answers", cdnFlags->answers,
                  "Cloudflare's second ruleset: how long responses are cached");
    auto [dns, dnsFlags] =
        declare("dns", "weighted records for its providers and regions", exportDnsCommand);
    dns->add_option("--target", dnsFlags->target, "address or host name of this cluster")
        ->type_name("HOST");
    dns->add_option("--health-check", dnsFlags->healthCheck,
                    "Route 53's check of this cluster: when it fails, another one takes over")
        ->type_name("ID");
}

void declareCheck(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<CheckFlags>(
        app, line, "check", "check the cluster's requirements and the operator's health",
        checkCommand);
    auto* pre = command->add_flag("--pre", flags->pre, "only what an installation needs");
    command
        ->add_option("name", flags->name, "a ScalableApp: check whether it is fit for production")
        ->excludes(pre);
    addOutput(*command, line.globals);
}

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
    remote::declareRemoteVerbs(app, line);
    regions::declareRegionVerbs(app, line);
    declareRestore(app, line);
    declareImport(app, line);
    declareExport(app, line);
    declareCheck(app, line);
    declareChaos(app, line);
    declareCompletion(app, line);
    declareVersion(app, line);
}

}  // namespace cli
