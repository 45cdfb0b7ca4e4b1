// Generates docs/commands.md: every command of the plugin, with the options and examples of its
// --help.
#pragma once

#include <string>

namespace definitions {

std::string commandsPage();

}  // namespace definitions
