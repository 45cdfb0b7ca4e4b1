// Rules for the arguments of all commands. The cases come from the declarations, so that a new
// command or flag is covered by itself.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <CLI/CLI.hpp>

#include "cli/empty_values.h"
#include "cli/program.h"
#include "cli/stub_cluster.h"

namespace arguments_test {
namespace {

using testing::HasSubstr;
using testing::Not;
using Words = std::vector<std::string>;

struct Plugin {
    Plugin() { cli::declareProgram(app, line); }
    cli::CommandLine line;
    CLI::App app;
};

struct Command {
    const CLI::App* app;
    Words path;
    bool isSecret;
};

void collect(const Plugin& plugin, const Command& parent, std::vector<Command>& out) {
    for (const auto* app : parent.app->get_subcommands({})) {
        Command command{app, parent.path,
                        parent.isSecret || plugin.line.secretArguments.contains(app)};
        command.path.push_back(app->get_name());
        out.push_back(command);
        collect(plugin, command, out);
    }
}

std::vector<Command> commandsOf(const Plugin& plugin) {
    std::vector<Command> out;
    collect(plugin, {&plugin.app, {}, false}, out);
    return out;
}

std::vector<const CLI::Option*> optionsWithValues(const CLI::App& app) {
    return app.get_options(
        [](const CLI::Option* option) { return option->get_items_expected_max() > 0; });
}

// The command with its required arguments, and with `value` for `chosen`.
Words callOf(const Command& command, const CLI::Option* chosen, const std::string& value) {
    auto out = command.path;
    bool isBeforeChosen = chosen != nullptr && !chosen->nonpositional();
    for (const auto* option : command.app->get_options()) {
        isBeforeChosen = isBeforeChosen && option != chosen;
        if (option != chosen && !option->get_required() &&
            !(isBeforeChosen && !option->nonpositional())) {
            continue;
        }
        if (option->nonpositional()) {
            out.push_back(option->get_name());
        }
        const auto type = option->get_type_name();
        const auto valid =
            type.find('|') == std::string::npos ? "shop" : type.substr(0, type.find('|'));
        if (option->get_items_expected_max() > 0) {
            out.push_back(option == chosen ? value : valid);
        }
    }
    return out;
}

std::string errorOf(const Words& words) {
    Plugin plugin;
    plugin.line.arguments = words;
    plugin.line.arguments.insert(plugin.line.arguments.begin(), "plugin");
    return cli::parseArguments(plugin.app, plugin.line).value_or("");
}

TEST(EmptyValues, AreRefusedByEveryArgumentThatIsNoException) {
    const Plugin plugin;
    for (const auto& command : commandsOf(plugin)) {
        const auto path = CLI::detail::join(command.path, " ");
        for (const auto* option : optionsWithValues(*command.app)) {
            const auto error = errorOf(callOf(command, option, ""));
            if (cli::mayBeEmpty(path, option->get_name())) {
                EXPECT_THAT(error, Not(HasSubstr("is empty"))) << path;
            } else {
                EXPECT_THAT(error, testing::ContainsRegex(option->get_name() + ">? is empty"))
                    << path;
            }
        }
    }
}

TEST(EmptyValues, AreFoundInEverySpelling) {
    for (const auto& [words, error] : std::vector<std::pair<Words, const char*>>{
             {{"deploy", "-f", "a", "--image", ""}, "--image is empty"},
             {{"deploy", "-f", "a", "--image", " "}, "--image is empty"},
             {{"deploy", "--image=", "-f", "a"}, "--image is empty"},
             {{"restore", "shop", "--time", "--swap"}, "--time has no value before --swap"},
             {{"region", "failover", "shop", "--accept-loss="}, "--accept-loss= is empty"},
             {{"-n", "", "deploy", "-f", "a"}, "--namespace is empty"},
             {{"psql", "shop", "--context="}, "--context is empty"},
             {{"backup", "discard", "shop", "--kubeconfig", ""}, "--kubeconfig is empty"}}) {
        EXPECT_THAT(errorOf(words), HasSubstr(error));
    }
    for (const auto& words :
         std::vector<Words>{{"status", "--namespace=", "shop"},
                            {"chaos", "abort", "--reason=", "--all"},
                            {"run", "shop", "-e", "A=", "--", "a", "--b=", ""}}) {
        EXPECT_EQ(errorOf(words), "") << words.front();
    }
}

TEST(SecretArguments, NoCommandRepeatsAMarkedValueInAnError) {
    const Plugin plugin;
    const cli_test::StubCluster cluster;
    const auto expectHidden = [&](const Words& words) {
        const auto result = cluster.run(words);
        EXPECT_THAT(result.err + (result.ok() ? "" : result.out), Not(HasSubstr("Marked")))
            << CLI::detail::join(words, " ");
    };
    for (const auto& command : commandsOf(plugin)) {
        for (const auto* option : optionsWithValues(*command.app)) {
            expectHidden(callOf(command, option, "KEY=Marked"));
        }
        for (const auto& extra : std::vector<Words>{{"a://user:Marked@host", "KEY=Marked"},
                                                    {"--token", "Marked", "--key=KEY=Marked"}}) {
            auto words = callOf(command, nullptr, "");
            words.insert(words.end(), extra.begin(), extra.end());
            expectHidden(words);
        }
    }
}

TEST(SecretArguments, ACommandThatDeclaresThemRepeatsNoWord) {
    const Plugin plugin;
    std::set<std::string> declared;
    for (const auto& command : commandsOf(plugin)) {
        if (!command.isSecret) {
            continue;
        }
        declared.insert(command.path.front());
        for (const auto* option : optionsWithValues(*command.app)) {
            EXPECT_THAT(errorOf(callOf(command, option, "Marked")), Not(HasSubstr("Marked")));
        }
        for (const char* word : {"Marked", "--Marked"}) {
            auto words = callOf(command, nullptr, "");
            words.insert(words.end(), 2, word);
            EXPECT_THAT(errorOf(words), Not(HasSubstr("Marked")));
        }
    }
    EXPECT_THAT(declared, testing::IsSupersetOf({"secret", "env", "run", "psql", "copy"}));
    const cli_test::StubCluster cluster;
    for (const auto& words : std::vector<Words>{
             {"secret", "set", "Marked"},
             {"secret", "set", "shop", "--secret", "Marked"},
             {"secret", "set", "shop", "--secret", "keys", "--from-file", "Marked"}}) {
        const auto result = cluster.run(words);
        EXPECT_EQ(result.exitCode, 2) << result.err;
        EXPECT_THAT(result.err, Not(HasSubstr("Marked")));
    }
}

TEST(SecretArguments, AnErrorStillHelps) {
    EXPECT_THAT(errorOf({"secret", "unst", "shop"}), HasSubstr("did you mean \"unset\"?"));
    EXPECT_THAT(errorOf({"run", "shop", "--dirct"}), HasSubstr("did you mean \"--direct\"?"));
    EXPECT_THAT(errorOf({"env", "shop", "A=1"}), HasSubstr("use `secret set`"));
    EXPECT_THAT(errorOf({"status", "shop", "--token", "a"}), HasSubstr("no flag \"--token\""));
    EXPECT_THAT(errorOf({"status", "shop", "cart"}), HasSubstr("\"cart\" is not expected"));
}

}  // namespace
}  // namespace arguments_test
