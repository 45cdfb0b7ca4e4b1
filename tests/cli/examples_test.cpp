// What --help shows by example: that it works, and that no command is without.
#include "cli/examples.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <set>
#include <string>

#include "cli/verbs.h"

namespace {

using testing::HasSubstr;

struct Program {
    Program() {
        cli::declareVerbs(app, line);
        cli::teachByExample(app);
    }
    cli::CommandLine line;
    CLI::App app;
};

void expectExamples(const CLI::App& verb, const std::string& name) {
    EXPECT_THAT(verb.get_footer(), HasSubstr("  kubectl scalableapp " + name)) << name;
    for (const auto* each : verb.get_subcommands({})) {
        expectExamples(*each, name + " " + each->get_name());
    }
}

void expectDistinctPositionals(CLI::App& command) {
    for (const auto* option : command.get_options()) {
        if (!option->nonpositional()) {
            EXPECT_EQ(command.get_option_no_throw("--" + option->get_name()), nullptr)
                << command.get_name() << " " << option->get_name();
        }
    }
    for (auto* each : command.get_subcommands([](CLI::App*) { return true; })) {
        expectDistinctPositionals(*each);
    }
}

// With Debian 13's CLI11, one such pair ends the plugin at its start.
TEST(Arguments, NoPositionalHasTheNameOfAnOption) {
    Program program;
    expectDistinctPositionals(program.app);
}

TEST(Examples, EachIsTakenAsItStands) {
    for (const auto& example : cli::examples()) {
        Program program;
        std::string words = example.words;
        words.resize(std::min(words.find(" > "), words.size()));
        EXPECT_NO_THROW(program.app.parse(words)) << words;
        EXPECT_TRUE(program.line.action) << words;
    }
}

TEST(Examples, NoCommandIsWithout) {
    Program program;
    for (const auto* verb : program.app.get_subcommands({})) {
        expectExamples(*verb, verb->get_name());
    }
}

TEST(Help, EveryVerbIsListedUnderATask) {
    Program program;
    const auto help = program.app.help();
    for (const auto* verb : program.app.get_subcommands({})) {
        EXPECT_NE(verb->get_group(), program.app.get_group()) << verb->get_name();
        const size_t heading = help.find("\n" + verb->get_group() + ":\n");
        ASSERT_NE(heading, std::string::npos) << verb->get_name();
        EXPECT_THAT(help.substr(heading, help.find("\n\n", heading) - heading),
                    HasSubstr("\n  " + verb->get_name()));
    }
}

TEST(Help, BeginsWithTheEverydayCommandsAndHasOneRollback) {
    Program program;
    const auto help = program.app.help();
    EXPECT_THAT(help, testing::ContainsRegex("exit\n\nEveryday commands:\n  init .*\n  deploy "));
    EXPECT_THAT(help, HasSubstr("scalableapp release rollback shop"));
    EXPECT_THAT(help, testing::Not(testing::ContainsRegex("(\n |scalableapp) rollback")));
    EXPECT_EQ(std::ranges::count_if(cli::examples(), &cli::Example::first), 6);
}

void expectImperativeDescriptions(const CLI::App& parent) {
    static const std::set<std::string> kVerbs{
        "apply",   "begin",   "change", "check",   "close",   "convert", "delete", "derive",
        "drop",    "end",     "finish", "forward", "give",    "hand",    "inject", "inspect",
        "let",     "list",    "make",   "measure", "move",    "print",   "purge",  "remove",
        "replace", "restore", "revert", "run",     "serve",   "set",     "show",   "start",
        "stop",    "take",    "test",   "undo",    "withdraw"};
    for (const auto* command : parent.get_subcommands({})) {
        const auto text = command->get_description();
        EXPECT_TRUE(kVerbs.contains(text.substr(0, text.find_first_of(" ,"))))
            << "begin with a verb, or add yours to this test: " << text;
        expectImperativeDescriptions(*command);
    }
}

TEST(Help, EachDescriptionBeginsWithAVerb) {
    expectImperativeDescriptions(Program().app);
}

TEST(Help, NestedVerbsDoNotInheritTheTask) {
    Program program;
    EXPECT_EQ(program.app.get_subcommand("zone")->get_subcommand("drain")->get_group(),
              program.app.get_group());
}

TEST(Examples, ACommandShowsItsOwn) {
    Program program;
    const auto footer = program.app.get_subcommand("zone")->get_footer();
    EXPECT_THAT(footer, HasSubstr("zone undrain shop z2"));
    EXPECT_THAT(footer, testing::Not(HasSubstr("purge")));
}

}  // namespace
