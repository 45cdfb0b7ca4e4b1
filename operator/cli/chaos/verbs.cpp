#include "cli/chaos/verbs.h"

#include <CLI/CLI.hpp>
#include <memory>

#include "cli/chaos/chaos_command.h"
#include "cli/chaos/suite/command.h"
#include "cli/chaos/suite/scorecard_command.h"
#include "cli/common/declare.h"
#include "cli/common/options.h"

namespace cli {
namespace {

using Flags = std::shared_ptr<ChaosFlags>;

CLI::App* verb(CLI::App& chaos, CommandLine& line, const Flags& flags, const char* name,
               const char* about, int (*run)(const Globals&, const ChaosFlags&)) {
    auto* command = chaos.add_subcommand(name, about);
    command->callback([&line, flags, run] {
        line.action = [&line, flags, run] { return run(line.globals, *flags); };
    });
    return command;
}

void addRun(CLI::App& command, const Flags& flags) {
    command.add_option("name", flags->name, "the ChaosRun")->required()->type_name("RUN");
}

void declareSuite(CLI::App& chaos, CommandLine& line) {
    auto [command, flags] = declareVerb<suite::Flags>(
        chaos, line, "suite",
        "derive experiments from an application's tiers, run them, and print a scorecard",
        suite::command);
    addName(*command, flags->name);
    command->add_option("--only", flags->only, "run only these experiments, such as cache-flush")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->type_name("NAME,...");
    command->add_flag("--print", flags->print,
                      "print the experiments and their schedules as manifests, and run nothing");
    command->add_option("--path", flags->options.load.path, "path of the test requests")
        ->type_name("PATH")
        ->capture_default_str();
    command
        ->add_option("--load", flags->loadFile,
                     "YAML file with fields of an experiment's `load`, such as journeys, headers "
                     "and overrides")
        ->type_name("FILE");
    command->add_option("--rate", flags->options.load.requestsPerSecond, "test requests per second")
        ->check(CLI::Range(suite::kMinRate, suite::kMaxRate).description(""))
        ->type_name("N")
        ->capture_default_str();
    command
        ->add_option("--surge", flags->options.load.surgeRequestsPerSecond,
                     "enable surge, which overloads the application with N requests per second")
        ->check(CLI::Range(suite::kMinRate, suite::kMaxSurgeRate).description(""))
        ->type_name("N");
    command
        ->add_option(
            "--ramp", flags->options.load.rampRequestsPerSecond,
            "enable load-ramp, which raises the load in steps up to N requests per second, "
            "and may overload the application")
        ->check(CLI::Range(suite::kMinRate, suite::kMaxSurgeRate).description(""))
        ->type_name("N");
    command->add_flag("--fail-on-findings", flags->options.load.failOnFindings,
                      "fail every run that has a finding");
    auto* body = command
                     ->add_option("--burst-body", flags->options.load.burstBody,
                                  "enable queue-burst with this message, which the application's "
                                  "workers will process")
                     ->type_name("TEXT");
    command
        ->add_option("--burst-queue", flags->options.load.burstQueue,
                     "queue for the burst, if several have workers")
        ->type_name("NAME")
        ->needs(body);
    command
        ->add_option("--burst-messages", flags->options.load.burstMessages,
                     "number of messages in the burst")
        ->check(CLI::Range(int64_t{1}, api::kMaxBurstMessages).description(""))
        ->type_name("N")
        ->needs(body)
        ->capture_default_str();
    command
        ->add_option("--ready-timeout", flags->options.readyTimeoutSeconds,
                     "seconds to wait for the application to be Ready before each experiment")
        ->check(CLI::Range(0, 86400).description(""))
        ->type_name("SECONDS")
        ->capture_default_str();
    addChoice(*command, "-o,--output", flags->format, {"text", "json", "yaml", "html", "junit"},
              "how to print")
        ->capture_default_str();
}

void declareScorecard(CLI::App& chaos, CommandLine& line) {
    auto [command, flags] = declareVerb<suite::ScorecardFlags>(
        chaos, line, "scorecard", "print one scorecard for several finished runs",
        suite::scorecardCommand);
    command->add_option("name", flags->runs, "the ChaosRuns")->required()->type_name("RUN");
    addChoice(*command, "-o,--output", flags->format, {"text", "json", "yaml", "html", "junit"},
              "how to print")
        ->capture_default_str();
}

}  // namespace

void declareChaos(CLI::App& app, CommandLine& line) {
    auto flags = std::make_shared<ChaosFlags>();
    auto* chaos =
        app.add_subcommand("chaos", "inject faults and verify that the application survives");
    chaos->require_subcommand(1);
    auto* run = verb(*chaos, line, flags, "run",
                     "run an experiment, show its progress, and print the verdict", chaosRun);
    run->add_option(
           "-f,--filename", flags->file,
           "YAML file with ChaosExperiments; several run in order, and end with a scorecard")
        ->required()
        ->type_name("FILE");
    run->add_flag("--no-wait", flags->noWait, "only start it, and print the name of its first run");
    addOutput(*run, line.globals);
    declareSuite(*chaos, line);
    declareScorecard(*chaos, line);
    addOutput(*verb(*chaos, line, flags, "list", "list the runs, the oldest first", chaosList),
              line.globals);
    auto* watch =
        verb(*chaos, line, flags, "watch", "show the progress of a run until it ends", chaosWatch);
    addRun(*watch, flags);
    addOutput(*watch, line.globals);
    auto* report = verb(*chaos, line, flags, "report",
                        "print the report of a run, or of all runs of an experiment or a schedule",
                        chaosReport);
    report->add_option("name", flags->name, "the ChaosRun")->type_name("RUN");
    report
        ->add_option("--experiment", flags->experiment,
                     "the runs of a ChaosExperiment as it is now, and what they prove together")
        ->type_name("NAME");
    report
        ->add_option("--schedule", flags->scheduleName,
                     "the history of a ChaosSchedule: verdicts, errors, write gaps and recovery")
        ->type_name("NAME");
    report->add_option("-o,--output", flags->format, "how to print")
        ->check(CLI::IsMember({"text", "json", "yaml", "html", "junit"}).description(""))
        ->type_name("text|json|yaml|html|junit")
        ->capture_default_str();
    auto* accept =
        verb(*chaos, line, flags, "accept",
             "make the current runs of an experiment or schedule the baseline for later ones",
             chaosAccept);
    accept->add_option("name", flags->name, "the ChaosExperiment")->required()->type_name("NAME");
    accept->add_flag("--schedule", flags->schedule, "NAME is a ChaosSchedule");
    addOutput(*accept, line.globals);
    auto* abort =
        verb(*chaos, line, flags, "abort", "revert the fault of a run and end it", chaosAbort);
    abort->add_option("name", flags->name, "the ChaosRun")->type_name("RUN");
    abort->add_flag("--all", flags->all,
                    "every run in every namespace, and whatever faults left behind; schedules and "
                    "experiments are paused, so that no new run starts");
    abort->add_option("--reason", flags->why, "why, for the run's record")->type_name("TEXT");
    addOutput(*abort, line.globals);
}

}  // namespace cli
