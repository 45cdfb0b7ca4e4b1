// Helpers for declaring a command and its options with CLI11.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "cli/common/command_line.h"

namespace cli {

// Declares a command that calls `run`. The returned flags live as long as the command's callback.
template <typename Flags>
std::pair<CLI::App*, Flags*> declareVerb(CLI::App& app, CommandLine& line, const char* name,
                                         const char* about,
                                         int (*run)(const Globals&, const Flags&)) {
    auto flags = std::make_shared<Flags>();
    auto* command = app.add_subcommand(name, about);
    command->callback([&line, flags, run] {
        line.action = [&line, flags, run] { return run(line.globals, *flags); };
    });
    return {command, flags.get()};
}

inline void addName(CLI::App& command, std::string& name) {
    command.add_option("name", name, "the ScalableApp")->required()->type_name("NAME");
}

// Adds an option with fixed values. Help and completion read them from its type name, "a|b|c".
template <typename Value>
CLI::Option* addChoice(CLI::App& command, const char* name, Value& value,
                       const std::vector<std::string>& choices, const char* about) {
    return command.add_option(name, value, about)
        ->check(CLI::IsMember(choices).description(""))
        ->type_name(base::join(choices, "|"));
}

}  // namespace cli
