#include "cli/copy/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/copy/copy_command.h"

namespace cli {
namespace {

// Adds and returns the options that shape the copy's manifest. They conflict with --load, which
// only loads data into an existing copy.
std::vector<CLI::Option*> addShapeOfCopy(CLI::App& command, copying::Flags& flags) {
    const auto add = [&](const char* name, auto& value, const char* type, const char* about) {
        return command.add_option(name, value, about)->type_name(type);
    };
    const auto repeated = [&](const char* name, std::vector<std::string>& values, const char* type,
                              const char* about) {
        return add(name, values, type, about)->allow_extra_args(false);
    };
    // The callback tells an empty value (from an unset shell variable, say) from an omitted option.
    const auto optional = [&](const char* name, std::optional<std::string>& value, const char* type,
                              const char* about) {
        return command
            .add_option_function<std::string>(
                name, [&value](const std::string& text) { value = text; }, about)
            ->type_name(type);
    };
    auto* host = add("--host", flags.host, "NAME", "its public name; default: it is not exposed");
    auto* egress = command.add_flag(
        "--allow-egress", flags.allowEgress,
        "its programs may reach every address; default: only its own pods and DNS");
    return {
        command.add_flag("--empty", flags.empty, "an empty database, without the source's data")
            ->excludes("--time"),
        egress,
        command.add_flag("--isolate")
            ->description("has no effect, because that is the default")
            ->excludes(egress),
        add("--image", flags.image, "IMAGE", "of the application; default: the source's"),
        host,
        add("--tls-secret", flags.tlsSecret, "SECRET", "the certificate for --host")->needs(host),
        optional("--mask", flags.mask, "COMMAND", "must succeed before any pod gets the data"),
        optional("--expires", flags.expires, "DURATION", "then its pods and PVCs go, such as 3d"),
        add("--secret", flags.secret, "SECRET", "read-only keys, for backups in a bucket"),
        addChoice(command, "--with", flags.with, copying::optionalParts(),
                  "parts of the source that it gets too, separated by commas")
            ->delimiter(',')
            ->allow_extra_args(false),
        repeated("--env", flags.env, "NAME=VALUE", "a variable of its own; can be repeated"),
        repeated("--env-from", flags.envFrom, "SECRET", "a Secret of its own, as variables"),
        repeated("--region", flags.regions, "NAME=DATABASE,WEB",
                 "its own addresses in a region, then those of further clusters; once for each")};
}

}  // namespace

void declareCopy(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<copying::Flags>(
        app, line, "copy", "make a small copy with the data of a backup, for staging or review",
        copying::copyCommand);
    line.secretArguments[command] = "give each variable as --env NAME=VALUE";
    command->add_option("source", flags->source, "the ScalableApp")->required()->type_name("NAME");
    command->add_option("--name", flags->name, "of the copy")->required()->type_name("NEW");
    command->add_option("--to-namespace", flags->namespace_, "of the copy; default: the source's")
        ->type_name("NAMESPACE");
    auto* apply = command->add_flag("--apply", flags->apply,
                                    "create it and wait; default: print its manifest");
    auto* load =
        command->add_flag("--load", flags->load, "give a printed and applied copy its data")
            ->excludes(apply);
    command->add_option("--time", flags->time, "the moment of the data; default: the latest")
        ->type_name("RFC3339");
    for (auto* option : addShapeOfCopy(*command, *flags)) {
        option->excludes(load);
    }
    command
        ->add_option_function<double>(
            "--max-lock-seconds",
            [given = flags](const double& seconds) { given->maxLockSeconds = seconds; },
            "fail if the migration blocks a table's writes for longer")
        ->check(CLI::Range(0.0, 86400.0).description(""))
        ->type_name("SECONDS");
    addSeconds(*command, "--timeout", flags->timeoutSeconds, "seconds until it has to be Ready");
    addOutput(*command, line.globals);
}

}  // namespace cli
