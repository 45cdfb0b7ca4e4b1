#include "cli/completion.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <vector>

#include "base/text.h"
#include "cli/common/command.h"

namespace cli {
namespace {

std::vector<std::string> flagsOf(const CLI::App& app) {
    std::vector<std::string> out;
    for (const auto* option : app.get_options()) {
        for (const auto& name : option->get_lnames()) {
            out.push_back("--" + name);
        }
        for (const auto& name : option->get_snames()) {
            out.push_back("-" + name);
        }
    }
    return out;
}

std::vector<const CLI::App*> commandsOf(const CLI::App& app) {
    return app.get_subcommands([](const CLI::App*) { return true; });
}

std::string namesOf(const std::vector<const CLI::App*>& commands) {
    std::vector<std::string> names;
    names.reserve(commands.size());
    for (const auto* command : commands) {
        names.push_back(command->get_name());
    }
    return base::join(names, " ");
}

// "a b c" for an option whose type name is "a|b|c"; empty for any other.
std::string choicesOf(const CLI::Option& option) {
    auto out = option.get_type_name();
    if (out.find('|') == std::string::npos) {
        return "";
    }
    std::ranges::replace(out, '|', ' ');
    return out;
}

// What may follow each command, those within others included. `path` tells `run` from `chaos run`.
std::string casesOf(const CLI::App& app, const std::string& path) {
    std::string out;
    for (const auto* command : commandsOf(app)) {
        auto words = flagsOf(*command);
        words.insert(words.begin(), namesOf(commandsOf(*command)));
        for (const auto* option : command->get_options()) {
            words.push_back(option->get_positional() ? choicesOf(*option) : "");
        }
        std::erase(words, "");
        const auto own = path + "/" + command->get_name();
        out += "            " + own + ") verb=" + own + " words=\"" + base::join(words, " ") +
               "\" ;;\n" + casesOf(*command, own);
    }
    return out;
}

// What may follow each option that has fixed values.
std::string choiceCasesOf(const CLI::App& app, const std::string& path) {
    std::string out;
    for (const auto* option : app.get_options()) {
        if (option->nonpositional() && !choicesOf(*option).empty() && !option->check_sname("o")) {
            out += "        " + path + ":" + option->get_name() + ") words=\"" +
                   choicesOf(*option) + "\" ;;\n";
        }
    }
    for (const auto* command : commandsOf(app)) {
        out += choiceCasesOf(*command, path + "/" + command->get_name());
    }
    return out;
}

// bash and zsh (through its bash emulation) share one function: the words of the command that was
// typed, files after -f.
std::string bashFunction(const CLI::App& app) {
    auto commands = commandsOf(app);
    std::string cases = casesOf(app, "");
    return "_kubectl_scalableapp() {\n"
           "    local current=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD-1]}\n"
           "    local words=\"" +
           namesOf(commands) + " " + base::join(flagsOf(app), " ") +
           "\" word verb=\n"
           "    for word in \"${COMP_WORDS[@]:1:COMP_CWORD-1}\"; do\n"
           "        case $verb/$word in\n" +
           cases +
           "        esac\n"
           "    done\n"
           "    case $verb:$previous in\n" +
           choiceCasesOf(app, "") +
           "        /logs:-f) ;;\n"
           "        *:-f|*:--filename|*:--from-file|*:--kubeconfig)\n"
           "            COMPREPLY=($(compgen -f -- \"$current\")); return ;;\n"
           "        *:-o|*:--output) words=\"text json yaml\" ;;\n"
           "        *:completion) words=\"bash zsh fish kubectl\" ;;\n"
           "    esac\n"
           "    COMPREPLY=($(compgen -W \"$words\" -- \"$current\"))\n"
           "}\n";
}

// kubectl asks a program of this kind for the words after `kubectl scalableapp`; the last line says
// whether files come into question as well.
std::string kubectlScript(const CLI::App& app) {
    return "#!/bin/bash\n"
           "# kubectl_complete-scalableapp: put it into the PATH and make it executable.\n" +
           bashFunction(app) +
           "COMP_WORDS=(kubectl-scalableapp \"$@\")\n"
           "COMP_CWORD=$#\n"
           "_kubectl_scalableapp\n"
           "[ ${#COMPREPLY[@]} = 0 ] || printf '%s\\n' \"${COMPREPLY[@]}\"\n"
           "case $1:${COMP_WORDS[COMP_CWORD-1]} in\n"
           "    logs:-f) echo :4 ;;\n"
           "    *:-f|*:--filename|*:--from-file|*:--kubeconfig) echo :0 ;;\n"
           "    *) echo :4 ;;\n"
           "esac\n";
}

std::string quoted(const std::string& text) {
    std::string out;
    for (char c : text) {
        out += (c == '\'' || c == '\\' ? "\\" : "") + std::string(1, c);
    }
    return "'" + out + "'";
}

// `when`: a condition of fish; empty: always.
std::string fishLine(const std::string& when, const std::string& what) {
    return std::string("complete -c ") + kProgram + (when.empty() ? "" : " -n " + quoted(when)) +
           what + "\n";
}

std::string fishOptions(const CLI::App& command, const std::string& when) {
    std::string out;
    for (const auto* option : command.get_options()) {
        std::string names;
        for (const auto& name : option->get_snames()) {
            names += " -s " + name;
        }
        for (const auto& name : option->get_lnames()) {
            names += " -l " + name;
            names +=
                name == "filename" || name == "from-file" || name == "kubeconfig" ? " -r -F" : "";
        }
        if (!choicesOf(*option).empty() && !option->check_sname("o")) {
            names += (names.empty() ? " -a " : " -x -a ") + quoted(choicesOf(*option));
        }
        out += names.empty() ? "" : fishLine(when, names);
    }
    return out;
}

// The word `run` is also seen in `chaos run`.
std::string unlessNested(const CLI::App& app, const CLI::App& command) {
    std::string out;
    for (const auto* other : commandsOf(app)) {
        for (const auto* inner : commandsOf(*other)) {
            if (inner->get_name() == command.get_name()) {
                out += "; and not __fish_seen_subcommand_from " + other->get_name();
            }
        }
    }
    return out;
}

// Each command where none beside it is typed yet, and behind it what is its own.
std::string fishCommands(const CLI::App& app, const std::string& when) {
    auto commands = commandsOf(app);
    std::string before = when.empty() ? "" : when + "; and ";
    std::string seen = "__fish_seen_subcommand_from ";
    std::string out = fishOptions(app, when);
    for (const auto* command : commands) {
        out += fishLine(before + "not " + seen + namesOf(commands),
                        " -a " + command->get_name() + " -d " + quoted(command->get_description()));
        out += fishCommands(*command,
                            before + seen + command->get_name() + unlessNested(app, *command));
    }
    return out;
}

std::string fishScript(const CLI::App& app) {
    return fishLine("", " -f") + fishCommands(app, "");
}

}  // namespace

std::string completionScript(const CLI::App& app, const std::string& shell) {
    if (shell == "fish") {
        return fishScript(app);
    }
    if (shell == "kubectl") {
        return kubectlScript(app);
    }
    std::string complete = std::string("complete -F _kubectl_scalableapp ") + kProgram + "\n";
    if (shell == "zsh") {
        return "autoload -U +X bashcompinit && bashcompinit\n" + bashFunction(app) + complete;
    }
    return bashFunction(app) + complete;
}

}  // namespace cli
