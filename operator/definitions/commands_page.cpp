#include "definitions/commands_page.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cctype>

#include "cli/examples.h"
#include "cli/verbs.h"
#include "definitions/markdown.h"

namespace definitions {
namespace {

constexpr const char* kCommandsIntroduction =
    "# Commands\n\n"
    "<!-- Generated from operator/cli: cmake --build build/dev --target definitions -->\n\n"
    "These are the commands of `kubectl scalableapp`. Each also takes `-n`, `--context`, "
    "`--kubeconfig` and `--help`.\n[The kubectl plugin](plugin.md) explains exit codes, "
    "permissions and everyday use.\n\n| purpose | commands |\n|---|---|";

std::string helpAsSentence(std::string text) {
    if (!text.empty()) {
        text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
    }
    return escapeMarkdown(text) + (text.ends_with('.') || text.ends_with('?') ? "" : ".");
}

std::string optionUsage(const CLI::Option& option) {
    // CLI11 appends a colon and the validators' descriptions to the type name. They are cut off.
    auto value = option.get_type_name();
    value = value.substr(0, value.find(':'));
    if (option.get_positional()) {
        return value.empty() || value == "TEXT" ? option.get_name(true) : value;
    }
    std::string out;
    for (const auto& name : option.get_snames()) {
        out.append(out.empty() ? "-" : ", -").append(name);
    }
    for (const auto& name : option.get_lnames()) {
        out.append(out.empty() ? "--" : ", --").append(name);
    }
    return option.get_items_expected_max() == 0 ? out : out + " " + value;
}

std::string optionTable(const CLI::App& command) {
    std::string rows;
    for (const auto* option : command.get_options()) {
        if (option == command.get_help_ptr()) {
            continue;
        }
        rows += "| " + escapeMarkdown("`" + optionUsage(*option) + "`") + " | " +
                (option->get_required() ? "required" : escapeMarkdown(option->get_default_str())) +
                " | " + escapeMarkdown(option->get_description()) + " |\n";
    }
    return rows.empty() ? "" : "\n| argument | default | meaning |\n|---|---|---|\n" + rows;
}

// Returns the table of a command's examples, without those of its subcommands.
std::string exampleTable(const CLI::App& command, const std::string& path) {
    std::string rows;
    for (const auto& example : cli::examples()) {
        const auto words = std::string(example.words) + " ";
        const auto owns = [&](const CLI::App* inner) {
            return words.starts_with(path + " " + inner->get_name() + " ");
        };
        if (words.starts_with(path + " ") &&
            std::ranges::none_of(command.get_subcommands({}), owns)) {
            rows += "| " + escapeMarkdown(std::string("`") + example.words + "`") + " | " +
                    escapeMarkdown(example.what) + " |\n";
        }
    }
    return rows.empty() ? "" : "\n| example | result |\n|---|---|\n" + rows;
}

std::string commandSection(const CLI::App& command, const std::string& path) {
    auto out = (path == command.get_name() ? "\n## " : "\n### ") + path + "\n" +
               helpAsSentence(command.get_description()) + "\n" + optionTable(command) +
               exampleTable(command, path);
    for (const auto* inner : command.get_subcommands({})) {
        out += commandSection(*inner, path + " " + inner->get_name());
    }
    return out;
}

}  // namespace

std::string commandsPage() {
    cli::CommandLine line;
    CLI::App app;
    cli::declareVerbs(app, line);

    std::string index;
    std::string sections;
    std::string group;
    for (const auto* command : app.get_subcommands({})) {
        const auto& own = command->get_group();
        if (own == group) {
            index += ", ";
        } else {
            group = own;
            index.append(index.empty() ? "\n| " : " |\n| ").append(group).append(" | ");
        }
        const auto& name = command->get_name();
        index.append("[").append(name).append("](#").append(name).append(")");
        sections += commandSection(*command, name);
    }
    return kCommandsIntroduction + index + " |\n" + sections;
}

}  // namespace definitions
