#include "cli/everyday/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/everyday/deploy_command.h"
#include "cli/everyday/env_command.h"
#include "cli/everyday/init_command.h"
#include "cli/everyday/secret_command.h"

namespace cli {

void declareInit(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<InitFlags>(
        app, line, "init", "print a first manifest for your image", initCommand);
    addName(*command, flags->name);
    command->add_option("--image", flags->image, "the application's image")
        ->required()
        ->type_name("IMAGE");
    addChoice(*command, "--with", flags->with,
              {"database", "cache", "sessions", "queue", "bucket", "cdn"},
              "tiers, separated by commas")
        ->allow_extra_args(false)
        ->delimiter(',');
    command->add_option("--secret", flags->secret, "a Secret whose keys become variables")
        ->type_name("NAME");
}

void declareDeploy(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<DeployFlags>(
        app, line, "deploy", "apply a manifest, and follow the release until it serves",
        deployCommand);
    command
        ->add_option("name", flags->name,
                     "instead of -f: only follow this ScalableApp, once it has the image")
        ->type_name("NAME");
    command->add_option("-f,--filename", flags->file, "the manifest; - is standard input")
        ->type_name("FILE");
    command->add_option("--image", flags->image, "replaces web.image of the manifest")
        ->type_name("IMAGE");
    addSeconds(*command, "--timeout", flags->timeoutSeconds, "seconds to wait for the release");
    command->add_flag("--show-values", flags->showValues,
                      "in the preview, print the values that `env` hides");
}

void declareEnv(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<EnvFlags>(
        app, line, "env", "list the variables of a process, with their sources", envCommand);
    line.secretArguments[command] = "to change a variable, use `secret set` or edit the manifest";
    addName(*command, flags->name);
    command->add_option("--process", flags->process, "web, migration, worker/NAME or job/NAME")
        ->type_name("PROCESS")
        ->capture_default_str();
    addOutput(*command, line.globals);
}

void declareSecret(CLI::App& app, CommandLine& line) {
    auto* secret = app.add_subcommand("secret", "set or remove keys of the application's Secrets");
    secret->require_subcommand(1);
    line.secretArguments[secret] = kValueAsArgument;
    auto [command, flags] = declareVerb<SecretFlags>(
        *secret, line, "set", "set keys, and restart the processes that read them",
        secretSetCommand);
    addName(*command, flags->name);
    command
        ->add_option("key", flags->key,
                     "whose value is the input; without it, the input is a .env file")
        ->type_name("KEY");
    command->add_option("--from-file", flags->file, "the input; default: standard input")
        ->type_name("FILE");
    command
        ->add_option("--secret", flags->secret,
                     "which one, if the application reads several or does not exist yet")
        ->type_name("NAME");
    addSeconds(*command, "--timeout", flags->timeoutSeconds, "seconds to wait for the new pods");

    auto [unset, unsetFlags] = declareVerb<SecretFlags>(
        *secret, line, "unset", "remove keys, and restart the processes that read them",
        secretUnsetCommand);
    line.secretArguments[unset] = "name the application, and then the keys";
    addName(*unset, unsetFlags->name);
    unset->add_option("keys", unsetFlags->keys, "the keys to remove")->required()->type_name("KEY");
    unset
        ->add_option("--secret", unsetFlags->secret,
                     "which one, if the application reads several or does not exist yet")
        ->type_name("NAME");
    addSeconds(*unset, "--timeout", unsetFlags->timeoutSeconds, "seconds to wait for the new pods");
}

}  // namespace cli
