#include "cli/common/options.h"

#include <CLI/CLI.hpp>
#include <algorithm>

namespace cli {

void addOutput(CLI::App& command, Globals& globals) {
    command.add_option("-o,--output", globals.output, "how to print")
        ->check(CLI::IsMember({"text", "json", "yaml"}).description(""))
        ->type_name("text|json|yaml")
        ->capture_default_str();
}

// The words after `--` are taken from the command line itself, because CLI11 splits a word like
// "[1,2]" into a list.
void addWords(CLI::App& command, const CommandLine& line, std::vector<std::string>& words,
              const char* about) {
    auto* option = command.add_option("words", words, about)->type_name("-- WORD");
    command.parse_complete_callback([&line, &words, option] {
        const auto dashes = std::ranges::find(line.arguments, "--");
        if (dashes == line.arguments.end() || option->empty()) {
            return;
        }
        words.assign(dashes + 1, line.arguments.end());
        if (!words.empty() && !words[0].starts_with('[') && words[0] != option->results().front()) {
            throw CLI::ValidationError("put the whole command after --");
        }
    });
}

CLI::Option* addSeconds(CLI::App& command, const char* flag, int& seconds, const char* about) {
    return command.add_option(flag, seconds, about)
        ->check(CLI::Range(1, INT32_MAX).description(""))
        ->type_name("SECONDS")
        ->capture_default_str();
}

void addServerTimeout(CLI::App& command, int& seconds) {
    addSeconds(command, "--timeout", seconds, "seconds to wait for the server to be ready");
}

}  // namespace cli
