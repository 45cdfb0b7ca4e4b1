#include "cli/pods/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/common/tier_lists.h"
#include "cli/pods/logs_command.h"
#include "cli/pods/run_command.h"

namespace cli {
namespace {

// Joins words as in "a, b and c".
std::string enumerated(const std::vector<std::string>& words) {
    std::string out;
    for (const auto& word : words) {
        if (!out.empty()) {
            out += &word == &words.back() ? " and " : ", ";
        }
        out += word;
    }
    return out;
}

// Adds --since and --grep. Either flag turns off the default line limit, unless --tail is given.
void addLineFilters(CLI::App& command, LogsFlags& flags, const CLI::Option* tail) {
    command
        .add_option_function<std::string>(
            "--since",
            [&flags, tail](const std::string& text) {
                const auto seconds = durationSeconds(text);
                if (!seconds) {
                    throw CLI::ValidationError(
                        "--since", "\"" + text + "\" is no duration, such as 10m or 1h30m");
                }
                flags.sinceSeconds = *seconds;
                flags.tail = tail->empty() ? -1 : flags.tail;
            },
            "all lines of this last period, such as 10m")
        ->type_name("DURATION");
    command
        .add_option_function<std::string>(
            "--grep",
            [&flags, tail](const std::string& text) {
                const auto pattern = LinePattern::compile(text);
                if (!pattern) {
                    throw CLI::ValidationError(
                        "--grep",
                        "\"" + text + "\" is no regular expression: " + pattern.error().message);
                }
                flags.grep = *pattern;
                flags.tail = tail->empty() ? -1 : flags.tail;
            },
            "only lines that match, as with grep -E, from the whole logs")
        ->type_name("PATTERN");
}

}  // namespace

void declareRun(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<RunFlags>(
        app, line, "run", "run a command in a new pod, with the application's environment",
        runCommand);
    line.secretArguments[command] = "put the command after --, and variables as --env NAME=VALUE";
    addName(*command, flags->name);
    addWords(*command, line, flags->words, "the command and its arguments");
    command
        ->add_option("-e,--env", flags->env,
                     "sets a variable, which is visible in the pod's spec; may be repeated")
        ->allow_extra_args(false)
        ->type_name("NAME=VALUE");
    command->add_flag("--direct", flags->direct,
                      "bypass the pooler, as migration tools need for their locks");
    command->add_flag("--candidate", flags->candidate,
                      "use the spec's release even while a migration or a canary holds it");
    addSeconds(*command, "--timeout", flags->timeoutSeconds, "seconds until the pod is stopped");
    addSeconds(*command, "--start-timeout", flags->startTimeoutSeconds,
               "seconds to wait for the pod to start");
}

void declareLogs(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<LogsFlags>(
        app, line, "logs", "print the logs of all its pods as one stream", logsCommand);
    addName(*command, flags->name);
    addChoice(*command, "--tier", flags->tiers, tiersWithLogs(),
              ("may be repeated; default: " + enumerated(applicationTiers())).c_str())
        ->allow_extra_args(false)
        ->delimiter(',');
    auto* follow = command->add_flag("-f,--follow", flags->follow,
                                     "keep streaming, also from pods that start later");
    command->add_flag("-p,--previous", flags->previous, "from before each container's last restart")
        ->excludes(follow);
    command->add_option("-c,--container", flags->container, "only containers of this name")
        ->type_name("NAME");
    auto* tail = command->add_option("--tail", flags->tail, "lines of each container; -1: all");
    tail->check(CLI::Range(-1, INT32_MAX).description(""))
        ->type_name("LINES")
        ->capture_default_str();
    command
        ->add_option_function<std::string>(
            "--request",
            [&into = *flags, tail](const std::string& id) {
                into.request = id;
                into.tail = tail->empty() ? -1 : into.tail;
            },
            "only lines with this X-Request-Id, from the whole logs; adds edges, load balancers "
            "and the database")
        ->type_name("ID");
    addLineFilters(*command, *flags, tail);
    addOutput(*command, line.globals);
}

}  // namespace cli
